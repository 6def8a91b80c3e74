#!/usr/bin/env bash
# Tests Labrys against etcd.yaml on a real Kubernetes cluster, with only the permissions of role.yaml.
#
#   test.sh [TEST...]   check, faults, deletion, stale_reads, replacement, runner_killed, host_pid; default: all
#
# Starts the cluster of cluster.sh and removes it afterwards, unless it is already up.
# LABRYS is the command to test, and ROUNDS the number of times that the runner is killed (default: 10).
set -euo pipefail
# The tests look for the results of single checks.
export LABRYS_VERBOSE=1
here=$(dirname "$(readlink -f "$0")")
export LABRYS=${LABRYS:-$here/../../labrys}
readonly heal_timeout=30

if [[ ${1:-} != --on-node ]]; then
  "$LABRYS" --version
  # The node cannot download Go modules.
  gateways=$(mktemp -d)
  trap 'rm -r "$gateways"' EXIT
  CGO_ENABLED=0 go build -C "$here/../../systems/etcd" -buildvcs=false -o "$gateways/labrys-etcd-gateway"
  PATH=$gateways:$PATH
  if ! "$here/cluster.sh" in true 2>/dev/null; then
    trap 'rm -r "$gateways"; "$here/cluster.sh" down' EXIT
    "$here/cluster.sh" up
  fi
  "$here/cluster.sh" in "$here/test.sh" --on-node "$@"
  exit
fi
shift

work=$(mktemp -d)
mkdir "$work"/{secrets,output}
cd "$work/output"
echo "The output is in $PWD"

fail() {
  echo "FAIL: $*" >&2
  exit 1
}

# await SECONDS COMMAND...
await() {
  local deadline=$((SECONDS + $1))
  until "${@:2}" &>/dev/null; do
    ((SECONDS < deadline)) || fail "'${*:2}' did not succeed within $1 s"
    sleep 0.5
  done
}

admin() { kubectl --namespace db "$@"; }

# labrys EXPECTED_EXIT_CODE LOG ARGUMENTS...
labrys() {
  local code=0
  KUBECONFIG=$work/secrets/kubeconfig "$LABRYS" "${@:3}" &>"$2" || code=$?
  ((code == $1)) || fail "'labrys ${*:3}' exited with $code, not $1: $(tail -n 25 "$2")"
}

expect() { grep -qE -- "$2" "$1" || fail "$1 does not contain '$2': $(tail -n 25 "$1")"; }

# certificate NAME OPTIONS...
certificate() {
  openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -days 2 -subj "/CN=$1" \
    -keyout "$1.key" -out "$1.crt" "${@:2}" 2>/dev/null
}

deploy() (
  cd "$work/secrets"
  certificate ca
  local signed=(-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE)
  certificate server "${signed[@]}" -addext subjectAltName=DNS:etcd.db,IP:127.0.0.1
  certificate client "${signed[@]}"
  kubectl create namespace db
  await 60 admin get serviceaccount default
  admin create secret generic etcd-tls --from-file ca.crt --from-file server.crt --from-file server.key
  for i in 0 1 2; do
    kubectl create --filename - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: db-$i, labels: {test: db}}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  claimRef: {namespace: db, name: data-etcd-$i}
  hostPath: {path: /var/lib/volumes/${work##*/}-$i, type: DirectoryOrCreate}
END
  done
  admin create --filename "$here/etcd.yaml" --filename "$here/role.yaml"
  admin create serviceaccount labrys
  admin create rolebinding labrys --role labrys --serviceaccount db:labrys
  admin create token labrys --duration 4h >token
  kubectl config view --raw | sed "s/token: .*/token: $(<token)/" >kubeconfig
)

# cluster_file NAME [KUBERNETES_FIELDS [LINE...]]
cluster_file() {
  cat >"$1.yaml" <<END
name: staging
system: etcd
allow-faults: staging
kubernetes: {context: local, namespace: db, selector: app=etcd, ${2:-image: "localhost/tools:dev"}}
tls: {ca: ../secrets/ca.crt, cert: ../secrets/client.crt, key: ../secrets/client.key, server-name: etcd.db}
$(printf '%s\n' "${@:3}")
END
}

# The following functions observe the pods from the node, independently of Labrys.
pid() {
  local id
  id=$(admin get pod "$1" --output 'jsonpath={.status.containerStatuses[0].containerID}')
  [[ -n $id ]] && { grep -sl "${id#*://}" /proc/[0-9]*/cgroup || true; } | cut -d/ -f3 | sort -n | grep -m1 .
}
rules() { nsenter --target "$1" --net nft list ruleset; }
is_cut() { rules "$1" | grep -q "saddr ${2:-.*} drop"; }
is_paused() { grep -q '^State:.T' "/proc/$1/status"; }
is_healthy() {
  nsenter --target "$(pid "$1")" --net --mount --root --wd etcdctl --endpoints https://127.0.0.1:2379 \
    --cacert /tls/ca.crt --cert /tls/server.crt --key /tls/server.key endpoint health
}
await_healthy() { for pod in etcd-{0,1,2}; do await 180 is_healthy "$pod"; done; }

# Replaces pods, which resets the delay with which Kubernetes restarts their containers.
replace() {
  # With several names, kubectl may wait forever for a pod that has been replaced already.
  for pod; do admin delete pod "$pod" >/dev/null; done
  await_healthy
}

# start_run CLUSTER_FILE SCHEDULE LOG TIME: sets runner to the ID of the process.
start_run() {
  KUBECONFIG=$work/secrets/kubeconfig "$LABRYS" run "$1" --faults "$2" --time "$4" --workload register --out "runs/${2%.txt}" &>"$3" &
  runner=$!
}

test_check() {
  labrys 0 check.log systems check staging.yaml
  expect check.log '^can +kill'
  expect check.log '^can +cut links'
  ! grep 'missing permission' check.log || fail "role.yaml is incomplete"
  cluster_file no-image 'image: "localhost/missing:dev"'
  labrys 0 no-image.log systems check no-image.yaml
  expect no-image.log '^cannot cut links.*localhost/missing:dev does not start'
  grep -v ephemeralcontainers "$here/role.yaml" | sed '/pods.log/d; s|, pods/exec||' | admin replace --filename - >/dev/null
  labrys 0 no-rights.log systems check staging.yaml
  admin replace --filename "$here/role.yaml" >/dev/null
  for permission in 'get pods/log' 'get pods/exec' 'patch pods/ephemeralcontainers'; do
    expect no-rights.log "missing permission '$permission'"
  done
  expect no-rights.log '^cannot kill'
}

test_faults() {
  # Kubernetes delays the restart after the second kill.
  cat >faults.yaml <<END
plan:
  - {at: 12s, fault: "isolate:target=n1", for: 12s}
  - {at: 40s, when: healed, fault: "pause:target=n3", for: 8s}
  - {at: 60s, when: healed, fault: "kill:target=n2", for: 1s}
  - {at: 75s, when: healed, fault: "kill:target=n2", for: 1s}
END
  labrys 0 faults.log run staging.yaml --faults faults.yaml --time 100s --workload register --out runs/faults
  expect faults.log 'faults +verified: 1 isolate, 2 kill, 1 pause$'
  (($(grep -c '"starting an etcd server"' runs/faults/*/nodes/n2.log) >= 2)) || fail "the log lacks restarted containers"
  ! grep 'received signal' runs/faults/*/nodes/*.log || fail "a kill was a graceful shutdown"
  replace etcd-1
}

test_deletion() {
  local before
  before=$(admin get pod etcd-1 --output 'jsonpath={.metadata.uid}')
  cat >deletion.yaml <<END
plan:
  - {at: 4s, fault: "delete-pod:target=n2", for: 1s}
  - {when: healed, fault: "isolate:target=leader", for: 12s}
END
  labrys 0 deletion.log run staging.yaml --faults deletion.yaml --time 90s --workload register
  expect deletion.log 'faults +verified: 1 delete-pod, 1 isolate$'
  [[ $(admin get pod etcd-1 --output 'jsonpath={.metadata.uid}') != "$before" ]] || fail "the pod was not replaced"
}

test_stale_reads() {
  cluster_file stale '' 'set: {reads: local}'
  echo '2s..15s isolate:target=n1' >stale.txt
  labrys 1 stale.log run stale.yaml --faults stale.txt --time 26s --workload register
  expect stale.log '^INVALID'
}

test_replacement() {
  local isolated
  isolated=$(pid etcd-0)
  echo '1s..55s isolate:target=n1' >replacement.txt
  cluster_file all '' 'allow-majority-loss: yes'
  start_run all.yaml replacement.txt replacement.log 75s
  # A replacement during the injection would make it fail.
  await 120 sh -c 'grep -q IN_FORCE runs/replacement/*/history.jsonl'
  admin delete pod etcd-1 >/dev/null
  await 60 pid etcd-1
  await 30 is_cut "$isolated" "$(admin get pod etcd-1 --output 'jsonpath={.status.podIP}')"
  await 30 is_cut "$(pid etcd-1)"
  wait "$runner" || true
  expect replacement.log '^INCONCLUSIVE'
  expect replacement.log 'n2 exited'
  [[ -z $(rules "$isolated")$(rules "$(pid etcd-1)") ]] || fail "packet rules were left behind"
}

is_healed() { ! is_paused "$1" && ! is_cut "$1" && ! is_cut "$2" && ! is_cut "$3"; }

# In each round, one pod is isolated, one is paused and one has been killed when the runner dies.
test_runner_killed() {
  local round isolated paused killed sandbox start
  cluster_file all '' "heal-timeout: ${heal_timeout}s" 'allow-majority-loss: yes'
  printf '%s\n' '0s.. isolate:target=n1' '0s.. pause:target=n2' '0s.. kill:target=n3' >all.txt
  for round in $(seq "${ROUNDS:-10}"); do
    isolated=$(pid etcd-0) paused=$(pid etcd-1) killed=$(pid etcd-2)
    # PID 1 of the pod keeps its network namespace while etcd is down.
    sandbox=$(pgrep --oldest --ns "$killed" --nslist pid)
    start_run all.yaml all.txt "killed-$round.log" 10m
    await 120 is_cut "$isolated"
    await 60 is_paused "$paused"
    await 60 test ! -d "/proc/$killed"
    kill -KILL "$runner"
    wait "$runner" 2>/dev/null || true
    start=$SECONDS
    await "$heal_timeout" is_healed "$paused" "$isolated" "$sandbox"
    echo "round $round: healed after $((SECONDS - start)) s"
    await_healthy
    labrys 0 "clean-$round.log" clean all.yaml
    replace etcd-2
  done
}

test_host_pid() {
  admin patch statefulset etcd --patch '{"spec": {"template": {"spec": {"shareProcessNamespace": false}}}}' >/dev/null
  replace etcd-{0,1,2}
  labrys 0 unshared.log systems check staging.yaml
  expect unshared.log '^cannot kill.*shareProcessNamespace'
  expect unshared.log '^can +cut links'
  admin create role host-pid --verb get,create,delete --resource pods,pods/exec >/dev/null
  admin create rolebinding host-pid --role host-pid --serviceaccount db:labrys >/dev/null
  cluster_file host-pid 'image: "localhost/tools:dev", host-pid: yes'
  cat >host-pid-faults.yaml <<END
plan:
  - {at: 4s, fault: "pause:target=leader", for: 10s}
  - {at: 22s, when: healed, fault: "kill:target=n2", for: 1s}
END
  labrys 0 host-pid.log run host-pid.yaml --faults host-pid-faults.yaml --time 35s --workload register
  expect host-pid.log 'faults +verified: 1 kill, 1 pause$'
}

clean_up() {
  jobs -p | xargs --no-run-if-empty kill -KILL || true
  rm -r "$work/secrets"
  kubectl delete namespace db >/dev/null
  kubectl delete persistentvolumes --selector test=db >/dev/null
}

trap clean_up EXIT
deploy >/dev/null
await_healthy
cluster_file staging
(($#)) || set -- check faults deletion stale_reads replacement runner_killed host_pid
for test in "$@"; do
  "test_$test"
  echo "PASS: $test"
done
! grep -rlF -e "$(<"$work/secrets/token")" -e "$(sed -n 3p "$work/secrets/client.key")" . || fail "these files contain a secret"
echo "PASS: no secret is in the output"
