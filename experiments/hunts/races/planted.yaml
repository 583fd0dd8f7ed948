# Build the nodes first, with make. docs/hunt.md explains how Glomers finds these races.
question: Does a hunt find each of these races between threads?
workload: unique-ids
options: {node-count: 1, concurrency: 4, rate: 100, time-limit: 5, availability: total}
cases:
  - {name: go-map, node: {command: [target/ids-go, map], cwd: .}}
  - {name: go-counter, node: {command: [target/ids-go, counter], cwd: .}}
  - {name: go-slice, node: {command: [target/ids-go, slice], cwd: .}}
  - {name: go-check-then-act, node: {command: [target/ids-go, check-then-act], cwd: .}}
  - {name: go-lock-order, node: {command: [target/ids-go, lock-order], cwd: .}}
  - {name: c-counter, node: {command: [target/ids-c, counter], cwd: .}}
  - {name: c-lost-wake-up, node: {command: [target/ids-c, lost-wake-up], cwd: .}}
  - {name: cpp-vector, node: {command: [target/ids-cpp, vector], cwd: .}}
  - {name: rust-check-then-act, node: {command: [target/ids-rust, check-then-act], cwd: .}}
  - {name: java-counter, node: {command: [java, -cp, target, Ids, counter], cwd: .}}
  - {name: java-check-then-act, node: {command: [java, -cp, target, Ids, check-then-act], cwd: .}}
  - {name: java-concurrency-limits, node: {command: [java, -cp, "target:target/limits-0.3.6/*", Limited], cwd: .}}
  - {name: python-check-then-act, node: {command: [/usr/bin/python3, ids.py, check-then-act], cwd: .}}
