# Locks with fencing tokens. A client releases a lock with its next request after it has acquired it.
workload:
  keys: 5
  requests:
    acquire:
      send: {type: acquire, lock: $key}
      reply: {type: acquire_ok, token: int}
    release:
      after: acquire
      send: {type: release, lock: $key, token: $acquire}
      reply: {type: release_ok}
  check: lock
