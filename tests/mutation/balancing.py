"""The balancing code, and how to link a copy of mip6sim in which it is compiled differently."""
import glob
import os
import subprocess

AGENT_FILES = 'load ra list reassign place order switch handoff projection'.split()
FILES = (sorted(glob.glob('proto/policy/*.c')) + ['proto/mn/switch.c']
         + [f'proto/ha/{name}.c' for name in AGENT_FILES])
COMPILE = ['gcc', '-std=c11', '-ffp-contract=off', '-Iproto']


def link(build, name, objects, flags=()):
    """Links BUILD/NAME/mip6sim, in which the objects replace their originals. Returns its path."""
    program = os.path.join(build, name, 'mip6sim')
    libraries = subprocess.check_output(
        'pkg-config --libs gio-2.0 sqlite3 gsl expat'.split(), text=True).split()
    subprocess.run(['gcc', *flags, '-o', program, f'{build}/obj/sim/cli/main.o', *objects,
                    f'{build}/libsim.a', f'{build}/libmip6.a', *libraries, '-lm', '-ldl'],
                   check=True)
    return program
