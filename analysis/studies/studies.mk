# The targets of the studies; the Makefile includes this file.

# The verdict on the draft's algorithm: results/draft/draft.md and draft.svg. QUICK=1 has fewer replications.
.PHONY: draft-study
draft-study: deps
	$(Q)$(MAKE) --no-print-directory program
	$(Q)analysis/studies/draft.sh $(BINARY) results/draft $(if $(QUICK),quick,full)

# The manual's copy of that figure. Its captions promise the full study, so QUICK is ignored.
.PHONY: draft-picture
draft-picture: override QUICK =
draft-picture: draft-study
	$(Q)sed -E -f tests/picture.sed results/draft/draft.svg >docs/draft.svg

# The draft's claim, answered: results/paper/report.html. QUICK=1 runs a part of it, in minutes;
# what is there of either is not run again.
.PHONY: paper
paper: deps
	$(Q)$(MAKE) --no-print-directory program
	$(Q)scenarios/paper/run.sh $(BINARY) results/paper $(if $(QUICK),quick,full)
	$(Q)analysis/studies/paper.sh $(BINARY) results/paper

# Every policy on the same hour and the same failure: results/field/field.md and field.svg. QUICK=1
# has fewer pairs of runs; what is there of either is not run again.
.PHONY: compare-policies field
field: compare-policies
compare-policies: deps
	$(Q)$(MAKE) --no-print-directory program
	$(Q)analysis/studies/field.sh $(BINARY) results/field $(if $(QUICK),quick,full)

# One policy through over thirty situations: results/course/course.md. POLICY= names it, a shared object by
# its path. QUICK=1 takes a third of them. Runs of the others are kept for the next policy.
.PHONY: benchmark-policy course
course: benchmark-policy
benchmark-policy: deps
	$(Q)$(MAKE) --no-print-directory program
	$(Q)MIP6_SHARED=$(call quoted,$(SHARED)) analysis/studies/course.sh $(BINARY) results/course $(if $(QUICK),quick,full) "$$POLICY"

# What the draft says of other systems, sentence by sentence, with figures: results/claims/claims.md.
.PHONY: claims
claims: deps
	$(Q)$(MAKE) --no-print-directory program
	$(Q)analysis/studies/claims.sh $(BINARY) results/claims $(if $(QUICK),quick,full)

# Misbehaving nodes and defences, with figures: results/threats/threats.md.
.PHONY: threats
threats: deps
	$(Q)$(MAKE) --no-print-directory program
	$(Q)analysis/studies/threats.sh $(BINARY) results/threats $(if $(QUICK),quick,full)
