# What the scripts in this folder share. They source it from the root of the checkout.
# shellcheck shell=bash

cache=${XDG_CACHE_HOME:-$HOME/.cache}/labrys-ci
tools=$cache/tools
export PATH=$tools/bin:$PATH:/usr/sbin:/sbin

fail() {
  echo "${0##*/}: $*" >&2
  exit 69
}

# Prints the comment at the top of the script.
usage() { sed -n '2,/^set/s/^# \?//p' ".ci/${0##*/}"; }

reject() {
  { echo "${0##*/}: unknown argument '$1'" && echo && usage; } >&2
  exit 64
}

# begin FOLDER STEP_TIMEOUT: prepares a script that runs steps. The folder gets their logs and results.
begin() {
  ((EUID == 0)) || fail "the tests create namespaces, disks and containers; run this as root"
  ./labrys --check-prerequisites
  JAVA_HOME=$(./labrys --java-home)
  export JAVA_HOME
  results=$PWD/$1 step_timeout=$2
  mkdir -p "$results"
  # A short path outside the checkout, because that of a socket is limited to 107 bytes.
  scratch=$(mktemp -d)
  trap finish EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  .ci/install
}

# Stops everything that the script has started, however it exits.
finish() {
  local job mount
  # In reverse order, because a step needs the engine to clean up.
  for job in $(jobs -pr | tac); do
    kill -TERM "$job" && wait "$job" || true
  done
  # Docker may leave a network namespace mounted.
  for mount in $(findmnt -rno TARGET | grep "^$scratch/" | sort -r); do
    umount --lazy "$mount" || true
  done
  rm -rf --one-file-system "$scratch"
}

# Starts a command in its own process group, so that Ctrl-C leaves the order of stopping to finish.
spawn() {
  set -m
  "$@" </dev/null &
  set +m
}

# Starts a private Docker engine, unless one is running.
start_engine() {
  ! docker version &>/dev/null || return 0
  export DOCKER_HOST=unix://$scratch/docker.sock
  # Docker finds BuildKit's client among the plug-ins of its configuration.
  export DOCKER_CONFIG=$scratch/config
  mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -s "$(command -v docker-buildx)" "$DOCKER_CONFIG/cli-plugins"
  # Tests must not pull images. An unreachable proxy makes any attempt fail immediately.
  spawn env HTTP_PROXY=http://127.0.0.1:9 HTTPS_PROXY=http://127.0.0.1:9 dockerd \
    --host "$DOCKER_HOST" --data-root "$scratch/data" --exec-root "$scratch/exec" \
    --pidfile "$scratch/pid" --bridge none &>"$results/dockerd.log"
  timeout 60 sh -c 'until docker version; do sleep 0.2; done' &>/dev/null ||
    fail "dockerd did not start: $(tail -n 5 "$results/dockerd.log")"
}

# step NAME COMMAND...: runs a command, and records its result. A failure does not end the script.
step() {
  spawn record "$@"
  wait $!
}

# The tests of a step are those of its lines "N passed, N failed". Without any, it is one test.
record() {
  local name=$1 log=$results/$1.log start=$SECONDS status=0 passed failed skipped
  echo "started $name; see ${log#"$PWD/"}"
  # timeout leads a process group, and passes signals on to it.
  timeout --verbose --kill-after 1m "$step_timeout" \
    bash -c 'source .ci/lib.sh && "$@"' "$name" "${@:2}" &>"$log" &
  trap 'kill -TERM $! && timeout 1m pidwait --pgroup $!; exit 143' TERM
  wait $! || status=$?
  read -r passed failed skipped < <(awk '
    /^[0-9]+ passed, [0-9]+ failed/ { passed += $1; failed += $3; skipped += $5 }
    END { print passed + 0, failed + 0, skipped + 0 }' "$log")
  ((status == 0 || failed > 0)) || failed=1
  ((passed + failed > 0)) || passed=1
  echo "$passed $failed $skipped $((SECONDS - start))" >"$results/$name.result"
  if ((failed > 0)); then
    { grep -E '^(\[ERROR]|\[WARNING] /|FAIL)' "$log" | tail -n 60 || true; tail -n 30 "$log"; } |
      cut -c -400 | sed 's/^/  | /'
  fi
  describe "$name"
}

has_passed() {
  [[ -f $results/$1.result ]] && awk '{ exit $2 > 0 }' "$results/$1.result"
}

describe() {
  awk -v name="$1" '{
    printf "%-7s %-22s %3d:%02d  %5d tests\n", $2 ? "FAILED" : "passed", name, $4 / 60, $4 % 60, $1 + $2
  }' "$results/$1.result"
}

# Prints the results of the named steps, their first failures and the totals. Fails unless all have passed.
summarize() {
  local name files=()
  echo
  for name; do
    describe "$name"
    has_passed "$name" || sed -n 's/^FAIL:\? */          /p' "$results/$name.log" | awk 'NR <= 10'
    files+=("$results/$name.result")
  done
  printf 'finished in %d:%02d\n' $((SECONDS / 60)) $((SECONDS % 60))
  awk '{ passed += $1; failed += $2; skipped += $3 }
    END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped; exit failed > 0 }' "${files[@]}"
}

# count_tests COMMAND...: runs Maven's tests to their end, and prints their totals. Fails if a test
# has failed or, with NO_SKIPS set, was skipped, and if none has passed.
count_tests() {
  local status=0
  find . -type d -name surefire-reports -prune -exec rm -r {} +
  # Maven would otherwise skip the modules that depend on one with a failed test.
  "$@" -B -ntp --fail-at-end -Dmaven.test.failure.ignore || status=$?
  find . -path '*/surefire-reports/TEST-*.xml' -exec cat {} + | awk -F '"' '
    /^ *<testcase / { tests++; name = $4 "." $2 }
    /^ *<(failure|error)[ >]/ { failed++; gsub(/(&#10;| )+/, " ", $2); print "FAIL: " name ": " substr($2, 1, 800) }
    /^ *<skipped/ { skipped++ }
    END {
      printf "\n%d passed, %d failed, %d skipped\n", tests - failed - skipped, failed, skipped
      exit failed > 0 || tests == skipped || (skipped && ENVIRON["NO_SKIPS"])
    }' && return "$status"
}
