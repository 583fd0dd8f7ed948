#!/bin/sh
# The arguments are this node's name, and the addresses of all nodes. The first node founds the cluster.
founder=${2%%,*}
[ "$1" != db-1 ] || founder=
exec dqlite-demo --verbose --dir "$GLOMERS_STORAGE" --api "$GLOMERS_ADDRESS:8080" --db "$GLOMERS_ADDRESS:9000" --join "$founder"
