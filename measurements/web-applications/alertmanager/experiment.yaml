question: Do Alertmanager's requests end as they would one after the other?
services:
  alertmanager:
    command: [prometheus-alertmanager, --config.file=$STORAGE/config.yaml, --storage.path=$STORAGE, --cluster.listen-address=]
    files: {config.yaml: "{route: {receiver: nobody}, receivers: [{name: nobody}]}"}
workload:
  port: 9093
