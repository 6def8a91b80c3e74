#!/usr/bin/env bash
# Runs nightly.yaml and hunt.yaml on the cluster of cluster.sh, which must be up, and checks the merged results.
# Build the release first: mvn -DskipTests -Prelease package
set -euo pipefail
cd "$(dirname "$0")"
kubectl() { ./cluster.sh kubectl --namespace nightly "$@"; }

root=$(mktemp -d)
trap 'rm -rf "$root"; kubectl delete --ignore-not-found namespace/nightly persistentvolume/labrys{,-hunt}' EXIT
mkdir "$root/opt" "$root/bin"
tar --extract --file ../../harness/release/target/labrys-*-linux-*.tar.gz --directory "$root/opt"
ln -s "/opt/$(ls "$root/opt")/bin/labrys" "$root/bin/labrys"
find "$root/opt" -name '*.so' -exec ldd {} + | grep -o ' /lib[^ ]*' | sort -u |
  xargs cp --parents --dereference --target-directory "$root"
CGO_ENABLED=0 go build -C ../../systems/etcd -buildvcs=false -o "$root/bin/labrys-etcd-gateway"
./cluster.sh build-image labrys "$root" "$(command -v etcd)"

results=/var/lib/nightly-$$
kubectl create namespace nightly

# run_job FILE NAME
run_job() {
  kubectl apply --filename "$1" --filename - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: $2}
spec:
  accessModes: [ReadWriteMany]
  capacity: {storage: 20Gi}
  claimRef: {namespace: nightly, name: $2}
  hostPath: {path: $results, type: DirectoryOrCreate}
END
  kubectl create job "--from=cronjob/$2" "$2"
  kubectl wait --for=jsonpath='{.status.conditions[0].status}'=True "job/$2" --timeout=15m
  kubectl logs --selector "job-name=$2" --prefix --tail=-1
  kubectl wait --for=condition=Complete "job/$2" --timeout=30s
}

run_job hunt.yaml labrys-hunt
./cluster.sh in sh -c "grep '^VALID, no findings in 200 runs' $results/hunts/labrys-hunt/*/summary.md"
echo "PASS: two shards of a hunt ran as a Job and were merged"

run_job nightly.yaml labrys
# The test cases are the verdict, two combinations, that of availability, and five canaries.
./cluster.sh in sh -c "grep 'tests=\"9\" failures=\"0\" errors=\"0\"' $results/nights/nightly/*/junit.xml"
echo "PASS: two shards of a suite ran as a Job and were merged"
