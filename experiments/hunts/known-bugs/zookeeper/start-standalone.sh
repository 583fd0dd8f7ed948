#!/bin/sh
# Starts a server without peers. It pads its logs less, and the JVM omits its optimizing compiler, only to save CPU time.

# The test begins with an installation that is durable. ZooKeeper itself does not sync its first, empty snapshot.
if [ -z "$(ls "$GLOMERS_STORAGE")" ]; then
  (until [ -s "$GLOMERS_STORAGE/version-2/snapshot.0" ]; do sleep 0.1; done && sync && echo installed >&2) &
else
  echo installed >&2
fi
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dzookeeper.admin.enableServer=false -Dzookeeper.preAllocSize=256 \
  org.apache.zookeeper.server.ZooKeeperServerMain 2181 "$GLOMERS_STORAGE"
