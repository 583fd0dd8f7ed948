#!/bin/sh
# Starts the server with this name. Debian's package has it in /usr/sbin.
PATH=$PATH:/usr/sbin
exec nats-server --name "$1" --jetstream --store_dir "$GLOMERS_STORAGE" \
  --cluster_name test --cluster "nats://$GLOMERS_ADDRESS:6222" --routes nats://a:6222,nats://b:6222,nats://c:6222
