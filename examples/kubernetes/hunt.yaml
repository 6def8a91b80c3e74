# A nightly hunt on Kubernetes 1.31 or later. Each night is an Indexed Job: every index but the last runs a shard, and the
# last one merges them. The Job succeeds only if the whole hunt passes.
#
#   kubectl apply -f hunt.yaml
#   kubectl create job --from=cronjob/labrys-hunt hunt   # run it now
#
# The results are on the volume, in hunts/JOB.
apiVersion: v1
kind: ConfigMap
metadata: {name: labrys-hunt}
data:
  hunt.sh: |
    shards=/results/shards/$JOB_UID
    if [ "$JOB_COMPLETION_INDEX" -lt "$SHARDS" ]; then
      shard=$((JOB_COMPLETION_INDEX + 1))
      # An earlier attempt may have been evicted.
      rm -rf "$shards/$shard"
      mkdir -p "$shards/$shard"
      # The same in all shards, and new for every Job.
      seed=$((0x${JOB_UID%%-*}))
      labrys hunt "$SYSTEM" --seed "$seed" --runs "$RUNS" --shard "$shard/$SHARDS" --out "$shards/$shard"
      # The merge decides the verdict. Any other exit code makes Kubernetes retry the shard.
      exit $(($? > 4 ? 70 : 0))
    fi
    labrys merge "$shards" --job "$JOB" --out "/results/hunts/$JOB"
    status=$?
    [ "$status" -gt 1 ] || rm -rf "$shards"
    exit "$status"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: labrys-hunt}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 20Gi}}
---
# The merge reads the status of its Job.
apiVersion: v1
kind: ServiceAccount
metadata: {name: labrys-hunt}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: labrys-hunt-jobs}
rules: [{apiGroups: [batch], resources: [jobs], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: labrys-hunt-jobs}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: labrys-hunt-jobs}
subjects: [{kind: ServiceAccount, name: labrys-hunt}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: labrys-hunt}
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
          serviceAccountName: labrys-hunt
          # This gives the pod a PID 1 that reaps the processes of killed nodes.
          shareProcessNamespace: true
          containers:
            - name: labrys
              # Your image of Labrys and the systems under test: see "Container image" in docs/how-to/nightly.md.
              image: localhost/labrys:dev
              imagePullPolicy: IfNotPresent
              command: [sh, /hunt/hunt.sh]
              resources: {requests: {cpu: "2", memory: 4Gi}}
              env:
                # A built-in system, or the path of a system file in the image.
                - {name: SYSTEM, value: labrys-raft}
                - {name: RUNS, value: "200"}
                - {name: SHARDS, value: "2"}
                - name: JOB
                  valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"}}
                - name: JOB_UID
                  valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/controller-uid']"}}
              volumeMounts:
                - {name: hunt, mountPath: /hunt}
                - {name: results, mountPath: /results}
          volumes:
            - {name: hunt, configMap: {name: labrys-hunt}}
            - {name: results, persistentVolumeClaim: {claimName: labrys-hunt}}
