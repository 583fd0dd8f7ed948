# The nodes of planted.yaml without their races. Build them first, with make.
question: Do correct nodes stay valid when their threads are preempted?
workload: unique-ids
options: {node-count: 1, concurrency: 4, rate: 100, time-limit: 5, availability: total}
cases:
  - {name: go-map, node: {command: [target/ids-go, map, fixed], cwd: .}}
  - {name: go-counter, node: {command: [target/ids-go, counter, fixed], cwd: .}}
  - {name: go-slice, node: {command: [target/ids-go, slice, fixed], cwd: .}}
  - {name: go-check-then-act, node: {command: [target/ids-go, check-then-act, fixed], cwd: .}}
  - {name: go-lock-order, node: {command: [target/ids-go, lock-order, fixed], cwd: .}}
  - {name: c-counter, node: {command: [target/ids-c, counter, fixed], cwd: .}}
  - {name: c-lost-wake-up, node: {command: [target/ids-c, lost-wake-up, fixed], cwd: .}}
  - {name: cpp-vector, node: {command: [target/ids-cpp, vector, fixed], cwd: .}}
  - {name: rust-check-then-act, node: {command: [target/ids-rust, check-then-act, fixed], cwd: .}}
  - {name: java-counter, node: {command: [java, -cp, target, Ids, counter, fixed], cwd: .}}
  - {name: java-check-then-act, node: {command: [java, -cp, target, Ids, check-then-act, fixed], cwd: .}}
  - {name: java-concurrency-limits, node: {command: [java, -cp, "target:target/limits-0.4.0/*", Limited], cwd: .}}
  - {name: python-check-then-act, node: {command: [/usr/bin/python3, ids.py, check-then-act, fixed], cwd: .}}
