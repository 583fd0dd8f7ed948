#!/bin/sh
here=$PWD
cd "$GLOMERS_STORAGE" && rm -f jupyterhub-proxy.pid || exit
exec /usr/bin/python3 -m jupyterhub -f "$here/config.json" --JupyterHub.data_files_path=/usr/share/jupyterhub
