# make run    set up what is needed and serve        make test       the basic tests: they need only Chromium
# make class  the same, and let phones in            make test-ci    what CI adds: it installs browsers and servers
# make test-long  further inputs for the same tests; AREA="teach rooms" or SHARD=2/4 runs a part
# make quick  the basic tests that catch most, without a browser
# make check  style and types                        make bench  measure, and print ratios
# make lock   resolve the lock files anew            make clean  forget what make made
# make site   write the static site into build/site; SITE_ADDRESS and SITE_REPORTS_TO are optional
# make looks  the pages that differ from a commit, side by side; SINCE=commit and PAGES="outage live-*" are optional

PYTHON ?= python3
VENV   := .venv
BIN    := $(VENV)/bin
PIP    := $(BIN)/python -m pip --disable-pip-version-check --no-input
LOCKED := install --quiet --no-compile --require-hashes -r
# The locked pip comes quickest by the one that comes with Python.
FIRST_PIP = $(PYTHON) -m pip --python $(BIN)/python --disable-pip-version-check --no-input $(LOCKED) requirements-build.lock
WORKERS ?= auto
PYTEST := $(BIN)/python -m pytest -n $(WORKERS) --dist worksteal $(if $(SHUFFLE),--shuffle $(SHUFFLE))
PART   := $(addprefix tests/,$(AREA)) $(if $(SHARD),--shard $(SHARD))

# Some machines forbid it. Then each of the hundred processes of a test run would compile all packages again.
unexport PYTHONDONTWRITEBYTECODE

.DEFAULT_GOAL := run
.PHONY: setup setup-dev run class site test test-ci test-long quick test-zookeeper test-kazoo test-image test-bare check check-python types-js bench lock clean

setup: $(VENV)/.stamp-run
setup-dev: $(VENV)/.stamp-dev

# The environment is made anew if its Python is too old or gone, if it has no pip (uv makes none), or if it was
# made for a checkout in another folder.
USABLE := import sys, pip; sys.exit(sys.version_info < (3, 15))
ifneq ($(shell $(BIN)/python -c '$(USABLE)' 2>/dev/null && \
               { [ ! -e $(BIN)/quorumscope ] || grep -qF "$$(cd $(VENV) && pwd -P)/" $(BIN)/quorumscope; } && echo yes),yes)
.PHONY: $(VENV)/pyvenv.cfg
endif

$(VENV)/pyvenv.cfg:
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 15))' 2>/dev/null || { \
	  echo "Quorumscope needs Python 3.15 or newer, and '$(PYTHON)' is not: name one with 'make PYTHON=/path/to/python3'." >&2; exit 1; }
	@$(PYTHON) -m venv --clear --without-pip $(VENV) && { $(FIRST_PIP) 2>/dev/null || $(BIN)/python -m ensurepip >/dev/null; } || { \
	  echo "Python could not make the virtual environment $(VENV); on Debian and Ubuntu 'apt install python3-venv' helps." >&2; \
	  rm -rf $(VENV); exit 1; }

# Exactly the locked packages, each checked against its hash; then this checkout.
$(VENV)/.stamp-run: requirements.lock requirements-build.lock pyproject.toml app/__init__.py $(VENV)/pyvenv.cfg
	@echo "Setting up in $(VENV) …"
	@$(PIP) $(LOCKED) requirements-build.lock
	@$(PIP) $(LOCKED) requirements.lock
	@$(PIP) install --quiet --no-deps --no-build-isolation --editable .
	@touch $@

$(VENV)/.stamp-dev: requirements-dev.lock $(VENV)/.stamp-run
	@echo "Adding what the tests need …"
	@$(PIP) $(LOCKED) requirements-dev.lock
	@touch $@

# A checkout has its own database. The installed program has one in the user's data folder.
run class: export QUORUMSCOPE_DATABASE ?= .quorumscope/quorumscope.db

run: setup
	@exec $(BIN)/quorumscope serve

# Phones in the same network can join
class: setup
	@exec $(BIN)/quorumscope serve --network

# The packages for development include Node.js, with which the site gets the snapshot that starts its Python quickly.
site: setup-dev
	@$(BIN)/quorumscope site build/site $${SITE_ADDRESS:+--address "$$SITE_ADDRESS"} $${SITE_REPORTS_TO:+--reports-to "$$SITE_REPORTS_TO"}

# With FONT=DejaVu or FONT=Roboto, the browser uses that font, whatever else is installed.
test: setup-dev
	@$(BIN)/python -m tests.needs basic $(FONT)
	@$(if $(FONT),FONTCONFIG_FILE="$(CURDIR)/tests/fonts/$(FONT).conf") $(PYTEST) --suite basic $(PART)

test-ci test-long: test-%: setup-dev
	@$(BIN)/python -m tests.needs
	@$(PYTEST) --suite $* $(PART)

# No browser, no servers, no real clients: protocols with their recorded runs, texts, docs, and how the house is built.
QUICK := $(addprefix tests/, protocols sim check/explore check/history quorum learn released/test_runs.py \
         teach/classes/test_reduce.py teach/classes/test_class_lesson.py \
         test_bundles.py test_catalogues.py test_docs.py test_imports.py test_terms.py)
quick: setup-dev
	@$(PYTEST) --suite basic $(QUICK)

# Beside Apache's own server: apt install zookeeper libcurator-recipes-java default-jdk-headless
test-zookeeper: setup-dev
	@$(BIN)/python -m tests.zookeeper.differential

# What kazoo tests itself with against Apache's servers, against ours
test-kazoo: setup-dev
	@$(BIN)/python -m pytest -p tests.zookeeper.kazoo_suite --pyargs kazoo.tests

# The image and the compose file, in containers, as root: apt install podman netavark aardvark-dns runc debootstrap iptables
test-image: setup-dev
	@$(PIP) install --quiet podman-compose==1.6.0
	@tests/image/build.sh
	@$(BIN)/python -m pytest -n 0 tests/image/check_image.py

# `make run` and `make test` in a bare Debian container, as root: apt install podman runc catatonit debootstrap
test-bare:
	@tests/image/bare.sh

check: check-python types-js

check-python: setup-dev
	@$(BIN)/ruff check .
	@$(BIN)/ruff format --check .
	@$(BIN)/mypy

# The front end is plain JavaScript; TypeScript only reads its comments.
types-js: setup-dev
	@scripts/check-js

.PHONY: looks
looks: setup-dev
	@$(BIN)/python -m tests.needs basic
	@$(BIN)/python -m scripts.looks --since="$${SINCE:-HEAD}" --pages="$$PAGES"

bench: setup-dev
	@$(BIN)/python -m benchmarks

# Needs uv (https://docs.astral.sh/uv/); everything else works without it.
LOCK := uv pip compile --quiet --universal --python-version 3.15 --generate-hashes --no-annotate --no-header \
        --no-emit-index-url --no-emit-find-links
lock:
	$(LOCK) pyproject.toml -o requirements.lock
	$(LOCK) pyproject.toml --all-extras -c requirements.lock -o requirements-image.lock
	$(LOCK) --group build -c requirements.lock -o requirements-build.lock
	$(LOCK) pyproject.toml --group dev --group build -c requirements.lock -o requirements-dev.lock

clean:
	rm -rf $(VENV) node_modules build dist .mypy_cache .ruff_cache .pytest_cache .hypothesis
