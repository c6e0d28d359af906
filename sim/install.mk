# The targets that install and uninstall; the Makefile includes this file.

PREFIX  ?= $(or $(IN_CONDA),/usr/local)
# conda's pkg-config would look for libraries there.
ifneq ($(IN_CONDA),)
unexport PREFIX
export CONDA_PREFIX := $(IN_CONDA)
endif
DESTDIR ?=
LIBDIR  ?= $(PREFIX)/lib
INCDIR  := $(PREFIX)/include/mip6
DATADIR := $(PREFIX)/share
DOCDIR  ?= $(DATADIR)/doc/mip6sim
# Where Wireshark looks for dissectors by itself: Debian's does not know /usr/local.
LUADIR  ?= $(if $(filter-out /usr/local,$(or $(PREFIX),/)),$(LIBDIR),/usr/lib/$(shell $(CC) -print-multiarch))/wireshark/plugins
# Where the Python of PREFIX, if there is one, looks for modules by itself.
PYDIR   ?= $(shell modules=$$(python3 -c 'import sysconfig; print(sysconfig.get_path("purelib"))' 2>/dev/null); \
               [[ $$modules != $(call shell_path,$(PREFIX))/lib/python* ]] || echo "$$modules")
PYTHON_MODULES := mip6gym.py mip6train.py
QUICK_BASELINES := $(wildcard results/baselines/quick/*.txt)
COMPLETIONS := $(DATADIR)/bash-completion/completions
VERSION := $(shell sed -n 's/^\#define SIM_VERSION "\(.*\)"/\1/p' sim/common/say.h)

# These settings may contain spaces, at which make's functions for lists would split them. They reach a recipe only
# through the following functions.
# $(call shell_path,PATH) is one word of the shell. Not every shell expands the tilde in PREFIX=~/tools before make runs.
shell_path = $(subst '~/,$(if $(filter ~/%,$(firstword $(1)/)),"$$HOME"'/,'~/),$(call quoted,$(1)))
installed  = $(call shell_path,$(DESTDIR)$(1))
# $(call fill_in,TEMPLATE,SPACE) prints a template with the settings. SPACE is how its format writes a space in a path.
fill_in = PREFIX=$(call shell_path,$(PREFIX)) LIBDIR=$(call shell_path,$(LIBDIR)) VERSION=$(VERSION) SPACE='$(2)' \
    perl -pe 's{\@(PREFIX|LIBDIR|VERSION)\@}{$$ENV{$$1} =~ s/ /$$ENV{SPACE}/gr}ge' $(1)

# These files keep their paths below share/mip6sim.
SHIPPED_DATA = { find scenarios ! -type d; $(if $(QUICK_BASELINES),printf '%s\n' $(QUICK_BASELINES);) }
DISSECTOR   := mip6-load.lua

# After `make demo`, or with other settings, `sudo make install` still has to compile. What root has then made in the
# checkout goes to its owner, whose next build would otherwise fail.
return_build = $(if $(filter /%,$(BUILD)),,[ $$EUID != 0 ] || [ -O . ] || chown -fhR --from=0 --reference=. $(BUILD) || true)

.PHONY: install install-program install-library uninstall
install: install-program install-library
# Others may read what is installed, whatever umask its owner has.
install-program install-library install-daemons: private Q := $(Q)umask 022; 
install-program: $(BINARY) $(MANUAL)
	$(Q)$(return_build)
	$(Q)install -D -m 755 $(BINARY) $(call installed,$(PREFIX)/bin/mip6sim)
	$(Q)install -D -m 644 $(MANUAL) $(call installed,$(DATADIR)/man/man1/mip6sim.1)
	$(Q)install -D -m 644 sim/cli/mip6sim.bash $(call installed,$(COMPLETIONS)/mip6sim)
	$(Q)install -D -m 644 -t $(call installed,$(LUADIR)) analysis/wireshark/$(DISSECTOR)
	$(Q)install -D -m 644 -t $(call installed,$(DATADIR)/mip6sim/wireshark) analysis/wireshark/$(DISSECTOR)
	$(Q)copy() { install -D -m "$$([ -x "$$1" ] && echo 755 || echo 644)" "$$1" $(call installed,$(DATADIR)/mip6sim)/"$$2"; }; \
	    for module in $(PYTHON_MODULES); do copy proto/policy/$$module $$module || exit 1; done; \
	    $(SHIPPED_DATA) | while IFS= read -r file; do copy "$$file" "$$file" || exit 1; done
	$(Q)$(if $(PYDIR),install -D -m 644 -t $(call installed,$(PYDIR)) $(PYTHON_MODULES:%=proto/policy/%))
	$(Q)PREFIX=$(call shell_path,$(PREFIX)) sim/manual.sh $(call installed,$(DOCDIR))
install-library: $(LIBMIP6)
	$(Q)$(return_build)
	$(Q)install -D -m 644 $(LIBMIP6) $(call installed,$(LIBDIR)/libmip6.a)
	$(Q)install -D -m 644 -t $(call installed,$(INCDIR)) proto/*.h
	$(Q)install -d $(call installed,$(LIBDIR)/pkgconfig)
	$(Q)$(call fill_in,proto/mip6.pc.in,\ ) > $(call installed,$(LIBDIR)/pkgconfig/mip6.pc)

# Only installed files are removed, never a whole folder. DOCDIR may be shared with other programs, and with
# PREFIX=~/.local, share/mip6sim also holds the user's records of consent.
uninstall:
	$(Q)rm -f $(call installed,$(PREFIX)/bin/mip6sim) $(call installed,$(DATADIR)/man/man1/mip6sim.1) \
	    $(call installed,$(COMPLETIONS)/mip6sim) $(call installed,$(LUADIR)/$(DISSECTOR)) \
	    $(call installed,$(LIBDIR)/libmip6.a) $(call installed,$(LIBDIR)/pkgconfig/mip6.pc) \
	    $(call installed,$(DATADIR)/mip6sim)/__pycache__/mip6*.pyc \
	    $(if $(PYDIR),$(foreach module,$(PYTHON_MODULES),$(call installed,$(PYDIR)/$(module))))
	$(Q){ $(SHIPPED_DATA); printf '%s\n' wireshark/$(DISSECTOR) $(PYTHON_MODULES) __pycache__/; } | \
	    sim/uninstall.sh $(call installed,$(DATADIR)/mip6sim)
	$(Q)sim/manual.sh --list | sim/uninstall.sh $(call installed,$(DOCDIR))
	$(Q)basename -a proto/*.h | sim/uninstall.sh $(call installed,$(INCDIR))

# The daemons, their manual pages and systemd units, which expect /etc/mip6/had.ini and mnd.ini.
.PHONY: install-daemons uninstall-daemons
install-daemons: $(DAEMONS)
	$(Q)$(return_build)
	$(Q)install -D -m 755 -t $(call installed,$(PREFIX)/sbin) $(DAEMONS)
	$(Q)install -D -m 644 -t $(call installed,$(PREFIX)/share/man/man8) sim/live/mip6had.8 sim/live/mip6mnd.8
	$(Q)install -D -m 644 -t $(call installed,$(PREFIX)/share/doc/mip6-daemons/examples) sim/live/examples/*.ini
	$(Q)install -d $(call installed,$(PREFIX)/lib/systemd/system)
	$(Q)for unit in mip6had mip6mnd; do $(call fill_in,sim/live/$$unit.service,\x20) \
	    > $(call installed,$(PREFIX)/lib/systemd/system)/$$unit.service || exit 1; done
uninstall-daemons:
	$(Q)rm -f $(foreach name,mip6had mip6mnd,$(foreach file,sbin/$(name) share/man/man8/$(name).8 \
	    lib/systemd/system/$(name).service,$(call installed,$(PREFIX)/$(file))))
	$(Q)(cd sim/live && printf '%s\n' examples/*.ini) | sim/uninstall.sh $(call installed,$(PREFIX)/share/doc/mip6-daemons)
