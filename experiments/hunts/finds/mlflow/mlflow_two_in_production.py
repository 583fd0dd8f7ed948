"""Promotes two versions of a model through a real server, at once and for comparison one after the other.

Exits with 0 only if both versions end up in Production, and only after concurrent requests.
"""

import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from typing import Any

ROUNDS = 10
VERSIONS = "1", "2"
with socket.create_server(("127.0.0.1", 0)) as unused:
    PORT = unused.getsockname()[1]


def send(path: str, **body: object) -> Any:
    with closing(HTTPConnection("127.0.0.1", PORT, timeout=300)) as connection:
        method, text = ("POST", json.dumps(body)) if body else ("GET", None)
        connection.request(method, f"/api/2.0/mlflow/{path}", text, {"Content-Type": "application/json"})
        response = connection.getresponse()
        assert response.status == 200, response.read()
        return json.load(response)


def leaves_both_in_production(name: str, clients: int) -> bool:
    def promote(version: str) -> None:
        send("model-versions/transition-stage", name=name, version=version, stage="Production", archive_existing_versions=True)

    def stage(version: str) -> str:
        return send(f"model-versions/get?name={name}&version={version}")["model_version"]["current_stage"]

    send("registered-models/create", name=name)
    for version in VERSIONS:
        send("model-versions/create", name=name, source=f"mlflow-artifacts:/models/{version}")
    with ThreadPoolExecutor(clients) as pool:
        list(pool.map(promote, VERSIONS))
    return all(stage(version) == "Production" for version in VERSIONS)


def accepts_connections() -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", PORT)) == 0


database = os.environ["DATABASE_URL"].replace("postgres:", "postgresql+psycopg2:")
command = ["mlflow", "server", "--backend-store-uri", database, "--host", "127.0.0.1", "--port", str(PORT), "--workers", "1"]
os.environ.update(MLFLOW_DISABLE_TELEMETRY="true", MLFLOW_SERVER_ENABLE_JOB_EXECUTION="false")
with tempfile.TemporaryDirectory() as directory:
    with subprocess.Popen(command, cwd=directory, stdout=subprocess.DEVNULL, preexec_fn=os.setpgrp) as server:
        try:
            while not accepts_connections():
                if server.poll() is not None:
                    sys.exit("MLflow did not start.")
                time.sleep(0.5)
            sequential = sum(leaves_both_in_production(f"sequential-{n}", clients=1) for n in range(ROUNDS))
            concurrent = sum(leaves_both_in_production(f"concurrent-{n}", clients=2) for n in range(ROUNDS))
        finally:
            if server.poll() is None:
                os.killpg(server.pid, signal.SIGKILL)
print(f"After sequential requests, {sequential} of {ROUNDS} models have two versions in Production.")
print(f"After concurrent requests, {concurrent} of {ROUNDS} models have two versions in Production.")
sys.exit(0 if concurrent > sequential == 0 else 1)
