question: Does Verdaccio keep each release, and can each listed version be installed?
services:
  verdaccio: {command: [./start.sh, $STORAGE, $ADDRESS, "4873"], ready: {port: 4873, http: GET /-/ping}}
  npm: {command: [node, operations.cjs]}
workload:
  client: npm
  keys: 1
  # Deprecating or unpublishing a single version is left out, because it is known to drop concurrent releases.
  requests:
    release: {weight: 2, value: 1.0.$unique, call: [publish, kept$key, $value, release $value]}
    tag: {call: [tag, kept$key]}
    releases: {read-only: true, at-end: only, call: [versions, kept$key]}

    broken: {read-only: true, at-end: only, call: [broken, kept$key]}
  check: [{set: {add: release, read: releases}}, {none: broken}]
# The documentation promises nothing about crashes, so there are no faults.
options: {concurrency: 3, rate: 40, time-limit: 3, latency: 1, max-writes-per-key: 8}
