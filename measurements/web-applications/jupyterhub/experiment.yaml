question: Do JupyterHub's requests end as they would one after the other?
services:
  hub: {command: [./start.sh], ready: {log: JupyterHub is now running}}
workload:
  port: 8081
  headers: {Authorization: token only-for-tests}
