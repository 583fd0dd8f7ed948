# The requests are those of https://mlflow.org/docs/latest/api_reference/rest-api.html
question: Do concurrent requests to MLflow's tracking server and model registry end as they would one after the other?

services:
  db: {use: postgres}
  mlflow:
    command:
      [mlflow, server, --backend-store-uri, "postgresql+psycopg2://postgres@db/postgres", --artifacts-destination, $STORAGE,
       --host, $ADDRESS, --workers, "1", --allowed-hosts, "*"]
    env: {MLFLOW_DISABLE_TELEMETRY: "true", MLFLOW_SERVER_ENABLE_JOB_EXECUTION: "false", OPENBLAS_NUM_THREADS: 1}
    ready: GET /health
    serves-clients: true
workload:
  port: 5000
  requests:
    model: {http: POST /api/2.0/mlflow/registered-models/create, send: {name: m$unique}, result: $reply.registered_model.name}
    version: {http: POST /api/2.0/mlflow/model-versions/create, send: {name: $model, source: "s3://models/v$unique"}, result: $reply.model_version.version}
    describe-version: {http: PATCH /api/2.0/mlflow/model-versions/update, send: {name: $model, version: $version, description: d$unique}}
    tag-version: {http: POST /api/2.0/mlflow/model-versions/set-tag, send: {name: $model, version: $version, key: k, value: t$unique}}
    promote:
      http: POST /api/2.0/mlflow/model-versions/transition-stage
      send: {name: $model, version: $version, stage: Production, archive_existing_versions: true}
    alias: {http: POST /api/2.0/mlflow/registered-models/alias, send: {name: $model, version: $version, alias: champion}}
    delete-version: {http: DELETE /api/2.0/mlflow/model-versions/delete, send: {name: $model, version: $version}}
    rename-model: {http: POST /api/2.0/mlflow/registered-models/rename, send: {name: $model, new_name: "${model}-new"}}
    delete-model: {http: DELETE /api/2.0/mlflow/registered-models/delete, send: {name: $model}}
    get-model: {read-only: true, http: "GET /api/2.0/mlflow/registered-models/get?name=$model"}
    get-renamed: {read-only: true, http: "GET /api/2.0/mlflow/registered-models/get?name=${model}-new"}
    get-version: {read-only: true, http: "GET /api/2.0/mlflow/model-versions/get?name=$model&version=$version"}

    experiment: {http: POST /api/2.0/mlflow/experiments/create, send: {name: e$unique}, result: $reply.experiment_id}
    delete-experiment: {http: POST /api/2.0/mlflow/experiments/delete, send: {experiment_id: $experiment}}
    restore-experiment: {after: delete-experiment, http: POST /api/2.0/mlflow/experiments/restore, send: {experiment_id: $experiment}}
    run: {http: POST /api/2.0/mlflow/runs/create, send: {experiment_id: $experiment, run_name: r$unique}, result: $reply.run.info.run_id}
    metric: {http: POST /api/2.0/mlflow/runs/log-metric, send: {run_id: $run, key: loss, value: $1..9, step: $1..9, timestamp: 1}}
    param: {http: POST /api/2.0/mlflow/runs/log-parameter, send: {run_id: $run, key: rate, value: p$unique}}
    batch:
      http: POST /api/2.0/mlflow/runs/log-batch
      send:
        run_id: $run
        metrics: [{key: loss, value: $11..19, step: $11..19, timestamp: 1}]
        tags: [{key: k, value: b$unique}]
    input:
      http: POST /api/2.0/mlflow/runs/log-inputs
      send: {run_id: $run, datasets: [{dataset: {name: train, digest: abc, source_type: local, source: data}}]}
    finish-run: {http: POST /api/2.0/mlflow/runs/update, send: {run_id: $run, status: FINISHED, run_name: n$unique}}
    delete-run: {http: POST /api/2.0/mlflow/runs/delete, send: {run_id: $run}}
    get-experiment: {read-only: true, http: "GET /api/2.0/mlflow/experiments/get?experiment_id=$experiment"}
    get-run: {read-only: true, http: "GET /api/2.0/mlflow/runs/get?run_id=$run"}
    get-history: {read-only: true, http: "GET /api/2.0/mlflow/metrics/get-history?run_id=$run&metric_key=loss&max_results=100"}
  check: {serial: {kills: false}}
  recovery-limit: 5 s
options: {network: isolated}
