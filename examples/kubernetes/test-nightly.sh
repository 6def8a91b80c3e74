#!/usr/bin/env bash
# Runs nightly.yaml and hunt.yaml on the cluster of cluster.sh, which must be up, and checks the merged results.
# Build the release first: mvn -DskipTests -Prelease package
set -euo pipefail
cd "$(dirname "$0")"
kubectl() { ./cluster.sh kubectl --namespace nightly "$@"; }

root=$(mktemp -d)
trap 'rm -rf "$root"; kubectl delete --ignore-not-found namespace/nightly persistentvolume/labrys{,-hunt}' EXIT
mkdir "$root/opt" "$root/bin"
tar --extract --file ../../tools/release/target/labrys-*-linux-*.tar.gz --directory "$root/opt"
ln -s "/opt/$(ls "$root/opt")/bin/labrys" "$root/bin/labrys"
find "$root/opt" -name '*.so' -exec ldd {} + | grep -o ' /lib[^ ]*' | sort -u |
  xargs cp --parents --dereference --target-directory "$root"
CGO_ENABLED=0 go build -C ../../systems/etcd -buildvcs=false -o "$root/bin/labrys-etcd-gateway"
./cluster.sh build-image labrys "$root" "$(command -v etcd)"

results=/var/lib/nightly-$$
kubectl create namespace nightly

# install FILE NAME: the node is small, so the pods request less.
install() {
  sed 's/cpu: "2", memory: 4Gi/cpu: 300m, memory: 1Gi/' "$1" | kubectl apply --filename -
  kubectl apply --filename - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: $2}
spec:
  accessModes: [ReadWriteMany]
  capacity: {storage: 20Gi}
  claimRef: {namespace: nightly, name: $2}
  hostPath: {path: $results, type: DirectoryOrCreate}
END
}

# await_job NAME CONDITION
await_job() {
  kubectl wait --for=jsonpath='{.status.conditions[0].status}'=True "job/$1" --timeout=15m
  kubectl logs --selector "job-name=$1" --prefix --tail=-1
  kubectl wait --for="condition=$2" "job/$1" --timeout=30s
}

# shard JOB INDEX: prints the selector of its pods.
shard() { echo "job-name=$1,batch.kubernetes.io/job-completion-index=$2"; }

# evict JOB INDEX: evicts a pod once it is testing, as draining its node would.
evict() {
  local pod
  until kubectl logs --selector "$(shard "$1" "$2")" 2>/dev/null | grep -q .; do sleep 1; done
  sleep 15
  pod=$(kubectl get pods --selector "$(shard "$1" "$2")" --output 'jsonpath={.items[0].metadata.name}')
  kubectl create --raw "/api/v1/namespaces/nightly/pods/$pod/eviction" --filename - <<END
{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "$pod"}}
END
}

install hunt.yaml labrys-hunt
kubectl create job --from=cronjob/labrys-hunt labrys-hunt
await_job labrys-hunt Complete
./cluster.sh in sh -c "grep '^VALID, no findings in 200 runs' $results/hunts/labrys-hunt/*/summary.md"
echo "PASS: two shards of a hunt ran as a Job and were merged"

# The first shard of this Job always crashes.
kubectl create job --from=cronjob/labrys-hunt broken --dry-run=client --output json |
  sed 's|"/hunt/hunt.sh"|"-c", "[ $JOB_COMPLETION_INDEX != 0 ] \&\& exec sh /hunt/hunt.sh; exit 70"|' | kubectl create --filename -
await_job broken Failed
kubectl logs --selector "$(shard broken 2)" --tail=-1 | grep 'shard 1 has failed for good'
echo "PASS: the merge reported a failed shard"

install nightly.yaml labrys
kubectl create job --from=cronjob/labrys labrys
evict labrys 0
await_job labrys Complete
# The test cases are the verdict, two combinations, that of availability, and five canaries.
./cluster.sh in sh -c "grep 'tests=\"9\" failures=\"0\" errors=\"0\"' $results/nights/nightly/*/junit.xml"
echo "PASS: two shards of a suite ran as a Job, one was evicted, and both were merged"
