question: Do the requests of Garage's administration API end as they would one after the other?
services:
  garage:
    command: [garage, server]
    env: {GARAGE_CONFIG_FILE: $STORAGE/garage.toml}
    files:
      garage.toml: |
        metadata_dir = "$STORAGE/metadata"
        data_dir = "$STORAGE/data"
        db_engine = "sqlite"
        replication_factor = 1
        rpc_bind_addr = "127.0.0.1:3901"
        rpc_public_addr = "127.0.0.1:3901"
        rpc_secret = "2222222222222222222222222222222222222222222222222222222222222222"
        s3_api = { s3_region = "garage" }
        admin = { api_bind_addr = "0.0.0.0:3903", admin_token = "only-for-tests" }
    init: |
      garage server &
      until garage status; do sleep 1; done
      garage layout assign -z here -c 1G "$(garage node id -q | cut -c 1-16)"
      garage layout apply --version 1
      kill $! && wait
    ready: GET /health
workload:
  port: 3903
  headers: {Authorization: Bearer only-for-tests}
init: {only: ["/v2/*Bucket*", "/v2/*Key"]}
