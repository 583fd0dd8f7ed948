#!/usr/bin/env bash
# What .ci/run and .ci/release-parts share. They source this file, which changes to the project's directory.
set -euo pipefail
exec </dev/null
export CI=true
# Tests use only the images that they build.
export GLOMERS_PULL=never
# Tests start Python thousands of times, and a shim such as pyenv's in root's home makes each start several times as expensive.
export PATH=/usr/local/bin:/usr/bin:$PATH
cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.."

logs=$(mktemp -d)
declare -A others=()
failed=()
TIMEFORMAT='== took %0R s, and %0U + %0S s of CPU time, without that of daemons'
trap 'kill -- "${others[@]/#/-}" 2>/dev/null || :; rm -rf -- "$logs"' EXIT

# --- packages ---------------------------------------------------------------------------------

install_packages() {
  (($#)) || return 0
  echo "== installing $*"
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"
}

# Installs what the machine lacks for some purposes: install_for PURPOSE... Each has a function below.
install_for() {
  # The ordinary user must find the programs too, so those in root's home do not count.
  local purpose missing=() PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
  for purpose; do "find_missing_for_$purpose"; done
  install_packages "${missing[@]}"
}

find_missing_for_java() {
  # This Debian's default, which is 17 or newer.
  command -v javac >/dev/null || missing+=(default-jdk-headless)
  command -v mvn >/dev/null || missing+=(maven)
  command -v git >/dev/null || missing+=(git)
}

# The tracer, and nodes in C, C++, Go and Python.
find_missing_for_programs() {
  command -v make >/dev/null || missing+=(make)
  command -v cc >/dev/null || missing+=(gcc libc6-dev)
  command -v c++ >/dev/null || missing+=(g++)
  command -v go >/dev/null || missing+=(golang-go)
  [[ -x /usr/bin/python3 ]] || missing+=(python3)
  # A test compares the sockets of nodes with those of two network namespaces.
  command -v ip >/dev/null || missing+=(iproute2)
}

find_missing_for_clang() {
  command -v clang-format >/dev/null || missing+=(clang-format)
  command -v clang-tidy >/dev/null || missing+=(clang-tidy)
}

find_missing_for_arm64() {
  command -v aarch64-linux-gnu-gcc >/dev/null || missing+=(gcc-aarch64-linux-gnu libc6-dev-arm64-cross)
}

# For the documentation's website, and for nodes in JavaScript.
find_missing_for_javascript() {
  command -v npm >/dev/null || missing+=(npm)
}

# Real servers, which tests start themselves, and their clients.
find_missing_for_servers() {
  command -v etcd >/dev/null || missing+=(etcd-server)
  command -v redis-server >/dev/null || missing+=(redis-server)
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || missing+=(postgresql)
  [[ -x /usr/sbin/mariadbd ]] || missing+=(mariadb-server)
  # Tests compare our clients of databases with this driver, and with those of Redis and PostgreSQL below.
  /usr/bin/python3 -c 'import pymysql' 2>/dev/null || missing+=(python3-pymysql)
  # The tutorials use this client of Redis.
  /usr/bin/python3 -c 'import redis' 2>/dev/null || missing+=(python3-redis)
  # The example with PostgreSQL uses this driver.
  /usr/bin/python3 -c 'import psycopg2' 2>/dev/null || missing+=(python3-psycopg2)
  # A system of the corpus.
  /usr/bin/python3 -c 'import pysyncobj' 2>/dev/null || missing+=(python3-pysyncobj)
}

# Everything that the tests without Docker need.
find_missing_for_tests() {
  find_missing_for_java
  find_missing_for_programs
  find_missing_for_javascript
  find_missing_for_servers
  # Without these two, the tests that open reports in a browser are skipped.
  command -v chromium >/dev/null || missing+=(chromium)
  command -v chromedriver >/dev/null || missing+=(chromium-driver)
  # The walk over all pages also runs in this one.
  command -v firefox-esr >/dev/null || missing+=(firefox-esr)
  # For nodes in Ruby.
  command -v ruby >/dev/null || missing+=(ruby)
  # A test checks out a revision with a file in LFS.
  command -v git-lfs >/dev/null || missing+=(git-lfs)
  # Without it, the test of a node that speaks gRPC is skipped.
  /usr/bin/python3 -c 'import grpc' 2>/dev/null || missing+=(python3-grpcio)
  # Without them, the tests of glomers debug with these debuggers are skipped.
  command -v gdb >/dev/null || missing+=(gdb)
  command -v dlv >/dev/null || missing+=(delve)
  # Linters, without which their tests are skipped.
  command -v shellcheck >/dev/null || missing+=(shellcheck)
  command -v mypy >/dev/null || missing+=(mypy)
  command -v flake8 >/dev/null || missing+=(flake8)
  # Tests use its tools in place of those of Alpine and macOS, and as the only program of an image.
  dpkg -s busybox-static &>/dev/null || missing+=(busybox-static)
}

# --- running checks ---------------------------------------------------------------------------

# maven LOG ARGUMENT...
maven() {
  local log=$logs/$1.log
  shift
  .ci/keep-going ./mvnw "$@" 2>&1 | tee "$log"
}

# Runs a check beside the others, in a process group of its own: beside NAME COMMAND...
beside() {
  local name=$1
  shift
  set -m
  (time "$@") >"$logs/$name.log" 2>&1 &
  others[$name]=$!
  set +m
}

# Shows what a check printed, and adds the check to `failed` unless it ended with 0 or with the given code: await_check NAME [CODE]
await_check() {
  local status=0
  wait "${others[$1]}" || status=$?
  unset "others[$1]"
  echo "== $1 ended with $status ($SECONDS s)"
  cat "$logs/$1.log"
  ((status == 0 || status == ${2:-0})) || failed+=("$1")
}

# Exits if a check has failed, with the end of its output.
exit_after_failures() {
  local name
  ((${#failed[@]})) || return 0
  for name in "${failed[@]}"; do
    echo "== $name failed. Its output ends with:"
    tail -n 40 "$logs/$name.log"
  done
  echo "== all failed tests"
  grep -ahE -A 12 '<<< (FAILURE|ERROR)!$' "$logs"/*.log | cut -c 1-300 || :
  exit 1
}

# --- the checks -------------------------------------------------------------------------------

# Builds everything with all linters. Then $logs/copy is a copy of the build, and $logs/installed has its package.
pack() {
  echo "== packing all ($SECONDS s)"
  # Later steps find the package by a pattern, which would also match that of an earlier version.
  rm -rf -- runner/target/glomers-[0-9]*
  # Reports of earlier builds would count as failures or skips of this one.
  rm -rf -- {,runner/}*/target/*-reports
  maven package -P 'long,!sbom' -DskipTests package
  cp -a . "$logs/copy"
  mkdir "$logs/installed"
  tar -xzf runner/target/glomers-*.tar.gz -C "$logs/installed"
}

# Checks the Javadoc, and the format of the files that have changed since a commit: check_sources COMMIT|NONE
check_sources() {
  echo "== the format and the Javadoc ($SECONDS s)"
  time maven sources process-test-classes javadoc:javadoc-no-fork spotless:check@format "-Dformatted.commit=$1" || failed+=(sources)
}

# Runs the tests that some options of Maven select, after `pack`: test_as_root OPTION...
test_as_root() {
  echo "== ./mvnw -Plong verify as root, without Docker ($SECONDS s)"
  # If a Docker engine is already running, hide it from the tests.
  time DOCKER_HOST=tcp://localhost:1 maven verify -Plong -Dpacked -Dmaelstrom.skip -Dspotless.check.skip "$@" verify || failed+=(verify)
  .ci/check-skips .ci/expected-skips 2>&1 | tee "$logs/skips.log" || failed+=(skips)
}

# The tests of `./mvnw -Pdocker-it verify`, in the copy of the build, since each Maven writes there: test_with_docker OPTION...
test_with_docker() {
  .ci/docker-engine # waits until an earlier one is done
  .ci/shop-images
  cd "$logs/copy"
  # A class-data archive only works at its own path.
  node/bin/make-archive runner/target/glomers.jar dev.glomers.runner.cli.ArchiveTraining
  maven docker-it -Pdocker-it "$@" -Dmaven.compiler.useIncrementalCompilation=false \
    test-compile failsafe:integration-test failsafe:verify
}

# Lets a check build the tracer apart from the others, in DIRECTORY/tracer: copy_tracer DIRECTORY
copy_tracer() {
  cp -r --parents tracer bench/src/test/resources/nodes "$1"
}
