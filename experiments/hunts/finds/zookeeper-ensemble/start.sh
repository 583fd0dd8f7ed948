#!/bin/sh
# Starts the server with this name. The first three servers begin as participants, and the others as observers.
id=${1#zk-}
config=$GLOMERS_STORAGE/zoo.cfg

member() {
  echo "server.$1=zk-$1:2888:3888:$2;2181"
}

first_members() {
  number=0
  for _ in $(echo "$GLOMERS_NODES_ZK" | tr , ' '); do
    number=$((number + 1))
    if [ $number -le 3 ]; then member $number participant; else member $number observer; fi
  done
}

# Reads the members from stdin.
configure() {
  { echo "dataDir=$GLOMERS_STORAGE" && echo "$SETTINGS" | tr ' ' '\n' && cat zoo.cfg -; } > "$config.new"
  sync "$config.new"
  mv "$config.new" "$config"
}

if [ ! -e "$config" ]; then
  echo "$id" > "$GLOMERS_STORAGE/myid"
  first_members | configure
  (sleep 1 && sync) & # The test begins with a durable installation.
fi

# As the manual prescribes, a server that is no member starts with a list of the members and itself.
members=$(sed -n 's/^dynamicConfigFile=//p' "$config")
if [ -s "$members" ] && ! grep -q "^server.$id=" "$members"; then
  { grep ^server "$members" && member "$id" observer; } | configure
fi

# ServiceUtils would end each crash with the same line, and so give all crashes one signature.
exec java -Xmx256m -Xmn16m -Dzookeeper.jmx.log4j.disable=true -Dznode.container.checkIntervalMs=1000 \
  -Dorg.slf4j.simpleLogger.showThreadName=false -Dorg.slf4j.simpleLogger.showShortLogName=true \
  -Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.util.ServiceUtils=off \
  org.apache.zookeeper.server.quorum.QuorumPeerMain "$config"
