# A nightly suite on Kubernetes 1.31 or later. Each night is an indexed Job: every index but the last runs a shard, and the
# last one merges them. The Job succeeds only if the whole suite passes.
#
#   kubectl apply -f nightly.yaml
#   kubectl create job --from=cronjob/labrys trial   # run it now
#
# The reports are on the volume, in nights/SUITE/TIME-night.
apiVersion: v1
kind: ConfigMap
metadata: {name: labrys}
data:
  suite.yaml: |
    suite: nightly
    time: 30s
    # The image has etcd and labrys-etcd-gateway, so it needs no Go.
    systems: [{system: etcd, set: {version: installed}}]
    workloads: [register]
    faults: ["partition:target=leader", "pause:target=leader"]
  night.sh: |
    shards=/results/shards/$JOB
    if [ "$JOB_COMPLETION_INDEX" -lt "$SHARDS" ]; then
      shard=$((JOB_COMPLETION_INDEX + 1))
      mkdir -p "$shards/$shard"
      labrys suite run /suite/suite.yaml --shard "$shard/$SHARDS" --out "$shards/$shard" --history /results/nights --resume
      # The merge decides the verdict. Any other exit code makes Kubernetes retry the shard.
      exit $(($? > 4 ? 70 : 0))
    fi
    labrys merge "$shards" --job "$JOB" --out /results/nights
    status=$?
    [ "$status" -gt 4 ] || rm -rf "$shards"
    exit "$status"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: labrys}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 20Gi}}
---
# The merge reads the status of its Job.
apiVersion: v1
kind: ServiceAccount
metadata: {name: labrys}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: labrys-jobs}
rules: [{apiGroups: [batch], resources: [jobs], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: labrys-jobs}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: labrys-jobs}
subjects: [{kind: ServiceAccount, name: labrys}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: labrys}
spec:
  schedule: "0 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      completionMode: Indexed
      # One more than SHARDS.
      completions: 3
      parallelism: 3
      # A failed shard must not end the others, or the merge.
      backoffLimitPerIndex: 1
      podFailurePolicy:
        rules:
          # An eviction is no failure of the shard.
          - {action: Ignore, onPodConditions: [{type: DisruptionTarget}]}
          # Repeating the merge would not change its verdict.
          - {action: FailIndex, onExitCodes: {operator: In, values: [1, 2, 3, 4]}}
      activeDeadlineSeconds: 72000
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: labrys
          # This gives the pod a PID 1 that reaps the processes of killed nodes.
          shareProcessNamespace: true
          containers:
            - name: labrys
              # Your image of Labrys and the systems under test: see "Container image" in docs/how-to/nightly.md.
              image: localhost/labrys:dev
              imagePullPolicy: IfNotPresent
              command: [sh, /suite/night.sh]
              resources: {requests: {cpu: "2", memory: 4Gi}}
              env:
                - {name: SHARDS, value: "2"}
                - name: JOB
                  valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"}}
              volumeMounts:
                - {name: suite, mountPath: /suite}
                - {name: results, mountPath: /results}
          volumes:
            - {name: suite, configMap: {name: labrys}}
            - {name: results, persistentVolumeClaim: {claimName: labrys}}
