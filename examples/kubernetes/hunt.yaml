# A nightly hunt on Kubernetes 1.29 or later. Each night is an Indexed Job: every index but the last runs a shard, and the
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
      mkdir -p "$shards/$shard"
      # The same in all shards, and new for every Job.
      seed=$((0x${JOB_UID%%-*}))
      labrys hunt "$SYSTEM" --seed "$seed" --runs "$RUNS" --shard "$shard/$SHARDS" --out "$shards/$shard"
      # The merge decides the verdict.
      exec touch "$shards/$shard/done"
    fi
    # A shard that has not finished by the deadline fails the hunt.
    deadline=$(($(date +%s) + MAX_WAIT_SECONDS))
    while [ "$(ls "$shards"/*/done 2>/dev/null | wc -l)" -lt "$SHARDS" ] && [ "$(date +%s)" -lt "$deadline" ]; do sleep 2; done
    labrys merge "$shards" --out "/results/hunts/$JOB"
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
      backoffLimitPerIndex: 0
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          # This gives the pod a PID 1 that reaps the processes of killed nodes.
          shareProcessNamespace: true
          containers:
            - name: labrys
              # Your image of Labrys and the systems under test: see "Container image" in docs/how-to/nightly.md.
              image: localhost/labrys:dev
              imagePullPolicy: IfNotPresent
              command: [sh, /hunt/hunt.sh]
              env:
                # A built-in system, or the path of a system file in the image.
                - {name: SYSTEM, value: labrys-raft}
                - {name: RUNS, value: "200"}
                - {name: SHARDS, value: "2"}
                - {name: MAX_WAIT_SECONDS, value: "21600"}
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
