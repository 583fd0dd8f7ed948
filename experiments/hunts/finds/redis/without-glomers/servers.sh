# shellcheck shell=sh
# Starts a durable primary and its replica on loopback, which last as long as the script that sources this file.
set -eu
data=$(mktemp -d)
port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
primary() { redis-cli -s "$data/primary/socket" --csv "$@"; }
replica() { redis-cli -s "$data/replica/socket" --csv "$@"; }
trap 'replica SHUTDOWN NOW || true; primary SHUTDOWN NOW || true; wait; rm -rf "$data"' EXIT
trap 'exit 130' INT TERM

start() {
  name=$1
  shift
  mkdir -p "$data/$name"
  redis-server --dir "$data/$name" --unixsocket socket --bind 127.0.0.1 --appendonly yes --appendfsync always "$@" >/dev/null &
  until [ "$("$name" PING 2>&1)" = '"PONG"' ]; do
    kill -0 $!
    sleep 0.2
  done
}

# Returns once the replica has a write that follows all earlier ones.
catch_up() {
  marker=$(primary INCR marker)
  until [ "$(replica GET marker)" = "\"$marker\"" ]; do sleep 0.2; done
}

restart_primary() {
  primary SHUTDOWN
  wait "$first_process"
  start primary --port "$port"
}

start primary --port "$port"
first_process=$!
start replica --port 0 --replicaof 127.0.0.1 "$port"
catch_up
