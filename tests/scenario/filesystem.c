/* Makes the file system look like another one, for a program that is started with this in
 * LD_PRELOAD.
 *
 *     FS_TYPE=6969        statfs() answers with this magic number, here that of NFS
 *     FS_LOCKS=37         locks fail with this errno
 *     FS_QUOTA=100000     a results file cannot grow beyond so many bytes: EDQUOT
 *     FS_NO_SHM=1         SQLite's index of a log cannot be mapped
 *     FS_STALE=2          twice a journal seems to be there that another machine has deleted
 *     FS_KILL=7           the process is killed before it creates, renames or deletes a 7th file
 *     FS_SLOW=300         it takes so many milliseconds to create, rename or delete a file
 *     FS_GONE=.db         a file with this ending seems deleted when it is opened for reading
 *     FS_REPLACED=.db     an open file with this ending seems to have been replaced by another
 * SPDX-License-Identifier: GPL-3.0-or-later */

#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

static int file_is(int fd, const char *end)
{
    char link[64], path[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t n = readlink(link, path, sizeof path - 1);
    size_t length = strlen(end);
    return n >= (ssize_t)length && memcmp(path + n - length, end, length) == 0;
}

/* Call this before the names in a folder change. */
static void change(void)
{
    static int n;
    if (getenv("FS_SLOW"))
        usleep((useconds_t)strtoul(getenv("FS_SLOW"), NULL, 10) * 1000);
    const char *last = getenv("FS_KILL");
    if (last && ++n == atoi(last))
        raise(SIGKILL);
}

int unlink(const char *path)
{
    change();
    return REAL(unlink)(path);
}

int rename(const char *from, const char *to)
{
    change();
    return REAL(rename)(from, to);
}

int link(const char *from, const char *to)
{
    change();
    return REAL(link)(from, to);
}

static int open_with(int (*real)(const char *, int, ...), const char *path, int flags, int mode)
{
    if (flags & O_CREAT)
        change();
    const int fd = real(path, flags, mode);
    const char *gone = getenv("FS_GONE");
    if (fd < 0 || !gone || (flags & O_ACCMODE) != O_RDONLY || !file_is(fd, gone))
        return fd;
    close(fd);
    errno = ENOENT;
    return -1;
}

int open(const char *path, int flags, ...)
{
    va_list arguments;
    va_start(arguments, flags);
    int mode = flags & O_CREAT ? va_arg(arguments, int) : 0;
    va_end(arguments);
    return open_with(REAL(open), path, flags, mode);
}

int open64(const char *path, int flags, ...)
{
    va_list arguments;
    va_start(arguments, flags);
    int mode = flags & O_CREAT ? va_arg(arguments, int) : 0;
    va_end(arguments);
    return open_with(REAL(open64), path, flags, mode);
}

int stat64(const char *path, struct stat64 *st)
{
    static int times;
    const char *end = strrchr(path, '-'), *stale = getenv("FS_STALE");
    int result = REAL(stat64)(path, st);
    if (result == 0 || !stale || !end || strcmp(end, "-journal") != 0 || times++ >= atoi(stale))
        return result;
    return REAL(stat64)("/proc/self/exe", st);
}

int fstat(int fd, struct stat *st)
{
    const char *replaced = getenv("FS_REPLACED");
    const int result = REAL(fstat)(fd, st);
    if (result == 0 && replaced && file_is(fd, replaced))
        st->st_ino++;
    return result;
}

int statfs(const char *path, struct statfs *fs)
{
    const char *type = getenv("FS_TYPE");
    int result = REAL(statfs)(path, fs);
    if (type)
        fs->f_type = strtol(type, NULL, 16);
    return result;
}

static int lock(int (*real)(int, int, ...), int fd, int command, void *argument)
{
    const char *locks = getenv("FS_LOCKS");
    if (!locks || (command != F_SETLK && command != F_SETLKW && command != F_GETLK))
        return real(fd, command, argument);
    errno = atoi(locks);
    return -1;
}

int fcntl(int fd, int command, ...)
{
    va_list arguments;
    va_start(arguments, command);
    void *argument = va_arg(arguments, void *);
    va_end(arguments);
    return lock(REAL(fcntl), fd, command, argument);
}

int fcntl64(int fd, int command, ...)
{
    va_list arguments;
    va_start(arguments, command);
    void *argument = va_arg(arguments, void *);
    va_end(arguments);
    return lock(REAL(fcntl64), fd, command, argument);
}

ssize_t pwrite64(int fd, const void *bytes, size_t n, off64_t at)
{
    const char *quota = getenv("FS_QUOTA");
    if (!quota || !file_is(fd, ".db") || at + (off64_t)n <= atol(quota))
        return REAL(pwrite64)(fd, bytes, n, at);
    errno = EDQUOT;
    return -1;
}

int posix_fallocate64(int fd, off64_t at, off64_t n)
{
    const char *quota = getenv("FS_QUOTA");
    return quota && file_is(fd, ".db") && at + n > atol(quota) ? EDQUOT
                                                              : REAL(posix_fallocate64)(fd, at, n);
}

int posix_fallocate(int fd, off_t at, off_t n)
{
    return posix_fallocate64(fd, at, n);
}

void *mmap(void *address, size_t n, int protection, int flags, int fd, off_t at)
{
    if (!getenv("FS_NO_SHM") || fd < 0 || !file_is(fd, "-shm"))
        return REAL(mmap)(address, n, protection, flags, fd, at);
    errno = ENODEV;
    return MAP_FAILED;
}

void *mmap64(void *address, size_t n, int protection, int flags, int fd, off64_t at)
{
    return mmap(address, n, protection, flags, fd, at);
}
