question: Is the race between two sales the only failure?
services:
  db: {use: redis}
  app: {command: [./stock.py], ready: 8080, serves-clients: true}
workload: ./stock.yaml
seeds: [1]
options: {latency: 2 ms, time-limit: 10}
expectations: {verdict: invalid, failure: request-race in sell + sell}
