#!/bin/sh
# Starts Prometheus, and a file server from which a backup can fetch the snapshots.
cd "$GLOMERS_STORAGE" || exit
echo "storage: {tsdb: {out_of_order_time_window: $WINDOW}}" >prometheus.yml
/usr/bin/python3 -m http.server 8000 --directory data/snapshots &
# By default, each snapshot would reserve 512 MB. Requests take turns, because Prometheus may acknowledge and drop one of two
# samples that it appends to a series at the same time.
exec prometheus --config.file prometheus.yml --storage.tsdb.path data --storage.tsdb.max-block-chunk-segment-size 1MB \
  --web.enable-remote-write-receiver --web.enable-admin-api --web.max-connections 1
