# Each node has a copy of one table. Mnesia does not reconcile the two sides after a partition, and acknowledges a
# transaction before its log is on the disk, so it may lose acknowledged records. Erlang runs with its default options,
# with which its schedulers spin for a while before they sleep.
question: Does Mnesia keep the records that it has acknowledged?

workload: ../jvm/numbers.yaml
node:
  build: erlc mnesia_node.erl
  command: [erl, -noinput, -sname, db, -setcookie, test, -kernel, net_ticktime, "4", -run, mnesia_node, main, $STORAGE]
options: {node-count: 3, rate: 10, time-limit: 10, nemesis: "partition,kill", nemesis-interval: 3}
expectations: {verdict: any}
