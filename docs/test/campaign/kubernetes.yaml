# One shard of a search for each index of a Kubernetes Job; README.md beside this file says how to use it.
apiVersion: batch/v1
kind: Job
metadata:
  name: ocf-explore
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimitPerIndex: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: explore
          image: registry.example/ocf:0.5.0  # Yours: the program and the scenarios.
          env:
            - {name: SHARDS, value: "16"}  # As many as there are completions.
            - {name: SCENARIO, value: scenarios/hosting/five-nodes-survive-repeated-faults.yaml}
            - {name: RUNS, value: "100000"}
            - {name: STRATEGY, value: random}
            - {name: CLUSTER, value: ""}  # A cluster file to rehearse exhaustively, in place of the scenario.
            - {name: RESULTS, value: /results}
          command: [sh, -c]
          args:
            - |
              set -eu
              set -- sim explore "$SCENARIO" --runs "$RUNS" --strategy "$STRATEGY"
              [ -z "${CLUSTER:-}" ] || set -- rehearse "$CLUSTER" --exhaustive --faults "${FAULTS:-2}"
              code=0
              "${OCF:-ocf}" "$@" --shard "$((JOB_COMPLETION_INDEX + 1))/$SHARDS" --results "$RESULTS" || code=$?
              # A claim that failed (1) or stayed open (2) is a result, not a failure: the merge reports it.
              [ "$code" -le 2 ]
          resources:
            requests: {cpu: "2", memory: 1Gi}
          volumeMounts:
            - {name: results, mountPath: /results}
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: ocf-results}  # One that all nodes can write to.
