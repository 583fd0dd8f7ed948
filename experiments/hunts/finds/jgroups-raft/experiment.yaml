# The manual promises that reads "require a majority to complete. This provides a linearizable read":
# https://github.com/jgroups-extras/jgroups-raft/blob/jgroups-raft-1.1.4.Final/doc/manual/blocks.adoc#reads-and-consensus
# Its overview says that "the data replicated to nodes will never diverge, even in the face of network partitions".
question: Is the ReplicatedStateMachine of jgroups-raft linearizable, and do its replicas agree?

services:
  raft: {command: [java, Registers, $NODE, $ADDRESS, $STORAGE], count: 3}
workload:
  keys: 2
  requests:
    read: {read-only: true, at-end: also, call: [read, $key]}
    write: {value: $unique, call: [write, $key, $value]}
    local: {read-only: true, at-end: only, call: [local, $key]}
  check: [{linearizable: register}, {convergence: {read: local}}]
faults: {partition: raft, kill: raft, pause: raft, power-failure: raft}
options: {concurrency: 2n, rate: 20, time-limit: 20, nemesis-interval: 3, startup-timeout: 20}
