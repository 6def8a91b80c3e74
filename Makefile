# The tasks of a contributor. `make help` lists them, and CONTRIBUTING.md explains the tiers of tests.

SHELL := bash
# Every recipe finds the tools that `make tools` has installed.
.SHELLFLAGS := -c 'source .ci/lib.sh && eval "$$0"'
# Error Prone, PIT and the examples run on Maven's own JDK.
MVN = JAVA_HOME=$$(./labrys --java-home) mvn -B -ntp
# Selects tests by name, whatever their tier.
NAMED = $(MVN) test '-Dtags=any() | none()' -Dtest

# No task creates a file of its name.
MAKEFLAGS += --always-make

help: ## List the tasks
	@awk -F ':.*## ' '/^##@/ { print "\n" substr($$0, 5) } /^[a-z-]+:.*## / { printf "  %-14s %s\n", $$1, $$2 }' Makefile

##@ Every day

test: ## Run the first tier, or the tests that TEST=NAME selects from any tier
	$(if $(TEST),count_tests env $(NAMED)='$(TEST)',$(MVN) verify) $(ARGS)

format: ## Format the Java code
	$(NAMED)=FormatTest -Dtidy.fix=true

generate: ## Rewrite the generated pages and schemas
	$(NAMED)='*ReferenceTest,*SchemaTest' -Dgolden.rewrite=true

analyze: ## Run Error Prone and NullAway
	$(MVN) --fail-at-end -Panalysis process-classes

lint: analyze lint-scripts ## Run all static checks, including formatting and layering
	$(MVN) test dependency:analyze-only -Dtags=lint

lint-scripts: ## Check the scripts, the workflows, and the formatting of Go and Rust
	failed=0; \
	shellcheck --external-sources .ci/* tools/release/*.sh $$(git ls-files 'target-cluster/src/main/*.sh') || failed=1; \
	actionlint || failed=1; \
	! git ls-files '*.go' | xargs gofmt -l 2>&1 | grep . || failed=1; \
	for crate in sdk/rust systems/{raft-rs,openraft}; do (cd $$crate && cargo fmt --check) || failed=1; done; \
	exit $$failed

docs: ## Build the documentation; open target/site/index.html
	mdbook build docs
	mdbook build docs/findings
	./labrys --version
	tools/release/javadoc.sh "$$(./labrys --java-home)" harness/cli/target/labrys.jar target/site/api

##@ The other tiers, as root

tools: ## Install the tools of apt-packages.txt and environment.yml
	.ci/install

gate: ## Run what every change must pass
	.ci/run

night: ## Run or resume the night tier, or only AREAS="bugs soak"; AREAS=--help lists them
	.ci/night $(AREAS)

##@ Bugs on record

bugs: ## Check that they reproduce and that their fixes work, or only BUG=SYSTEM[/NAME]
	systems/verify-bugs $(BUG)

stories: ## Rewrite their stories, or only those of BUG=SYSTEM[/NAME]
	$(NAMED)='KeptStoriesTest#storyIs*' '-Dbugs=$(or $(BUG),.*)(/.*)?' -Dgolden.rewrite=true

##@ Measurements

bench: ## Run a benchmark, such as ARGS=mutants or ARGS=bugs
	$(MVN) -q -pl tools/bench -am -Pbench verify -DskipTests '-Dbench=$(or $(ARGS),--help)'

mutation: ## Run mutation tests on histories and checker
	$(MVN) -Pmutation -pl checker -am verify

oracle: ## Compare every algorithm of the checker with brute force, on a million histories
	$(NAMED)=OracleTest,LevelOracleTest -Doracle.histories=1000000

stress: ## Run the longest randomized tests, and each fault ten times in containers
	$(MVN) test '-Dtags=none() | night-random | night-clusters' -Dtest.full -Dstress

false-alarms: ## Hunt for an hour in labrys-raft, where nothing must be found
	./labrys hunt --runs 100000 --time 1h

starved: ## Check in 200 runs that an overloaded machine is not reported as a bug
	$(NAMED)=StarvedRunTest -Dstarved=200
