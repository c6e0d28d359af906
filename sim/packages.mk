# The targets of the Debian and conda packages; the Makefile includes this file.

# Debian packages of this tree: build/deb/*.deb.
DEB := $(BUILD)/deb
.PHONY: deb
deb:
	@tests/install.sh $(PACKAGES) $(DAEMON_PACKAGES) $(DEB_PACKAGES)
	$(Q)rm -rf $(DEB) && mkdir -p $(DEB)/mip6sim
	$(Q)cp -r Makefile README.md LICENSE docs proto sim models analysis scenarios $(DEB)/mip6sim/
	$(Q)cp --parents tests/install.sh results/baselines/quick/*.txt $(DEB)/mip6sim/
	$(Q)mv $(DEB)/mip6sim/sim/debian $(DEB)/mip6sim/
	$(Q)sed -i 's/@VERSION@/$(VERSION)/' $(DEB)/mip6sim/debian/changelog
	$(Q)cd $(DEB)/mip6sim && env -u MAKEFLAGS -u MAKELEVEL dpkg-buildpackage -us -uc -b $(filter -j%,$(MAKEFLAGS))
	@ls $(DEB)/*.deb

# Conda packages, in a channel of their own: `conda install -c ./build/conda -c conda-forge mip6sim`.
# rattler-build builds them. Where it is missing, a conda client installs it in the build folder.
# The channel starts empty: the index of an earlier build has other checksums for the same file names.
CONDA_CLIENT  = $(or $(CONDA_EXE),$(MAMBA_EXE),$(shell type -P micromamba mamba conda | head -n 1))
CONDA_TOOLS  := $(abspath $(BUILD))/conda-tools
RATTLER_BUILD = $(or $(shell type -P rattler-build),$(CONDA_TOOLS)/bin/rattler-build)
.PHONY: conda conda-tools conda-client
conda-client:
	@echo '$(CONDA_CLIENT)'
conda-tools:
	@[ -x $(call quoted,$(RATTLER_BUILD)) ] || [ -n '$(CONDA_CLIENT)' ] || \
	    { echo 'conda: needs rattler-build, or conda, mamba or micromamba to install it' >&2; exit 1; }
	$(Q)[ -x $(call quoted,$(RATTLER_BUILD)) ] || \
	    '$(CONDA_CLIENT)' create --quiet --yes --prefix $(call quoted,$(CONDA_TOOLS)) \
	    --override-channels --channel conda-forge rattler-build
conda: conda-tools
	$(Q)rm -rf $(BUILD)/conda && mkdir -p $(BUILD)/conda
	$(Q)env -u MAKEFLAGS -u MAKELEVEL MIP6SIM_VERSION=$(VERSION) $(call quoted,$(RATTLER_BUILD)) build --recipe sim/conda \
	    --output-dir $(call quoted,$(abspath $(BUILD))/conda) --channel conda-forge
	$(Q)chmod -R a+rX $(BUILD)/conda
	@ls $(BUILD)/conda/*/*.conda
