#!/bin/sh
# Starts the node with this name. The JVM omits its optimizing compiler only to save CPU time.

# The test begins with an installation that is durable. ZooKeeper itself does not sync its first, empty snapshot.
if [ -z "$(ls "$GLOMERS_STORAGE")" ]; then
  (sleep 0.5 && sync) &
fi
exec sh ../../servers/jvm/java.sh -XX:TieredStopAtLevel=1 -XX:+UseSerialGC ZooKeeperNode "$1"
