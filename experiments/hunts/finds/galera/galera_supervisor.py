"""Runs MariaDB as its systemd unit does, and takes an operator's commands at port 7000, one for each connection."""

import os
import re
import shutil
import socket
import subprocess
import sys
import threading
from pathlib import Path

STORAGE = Path(os.environ["GLOMERS_STORAGE"])
DATA = STORAGE / "data"
SERVER = ["/usr/sbin/mariadbd", f"--defaults-file={STORAGE}/my.cnf"]
# Faults of the disk spare /tmp.
ALARMS, FOUNDED = Path("/tmp/alarms"), Path("/tmp/founded")
# While this file exists, the server stays down for a bootstrap, even after a crash. It contains the recovered position.
HELD = Path("/tmp/held")
# A server exits on purpose after a failed state transfer, and repairs an inconsistency with the next one. So only its log shows these.
ALARM = re.compile(r"got signal \d+|Assertion|Inconsistency detected|inconsistent with group|Reversing history")
RESTART_DELAY_SECONDS = 5
GRACE_SECONDS = 10


def recover_position() -> str:
    """Does what galera_recovery does. The result is empty if the node has no usable data."""
    if not (DATA / "grastate.dat").exists():
        return ""
    log = subprocess.run([*SERVER, "--wsrep-recover"], stderr=subprocess.PIPE, text=True, errors="replace").stderr
    position = re.search(r"Recovered position: (\S+)", log)
    print(position[0] if position else log, file=sys.stderr)
    return position[1] if position else ""


def watch(server: "subprocess.Popen[str]") -> None:
    for line in server.stderr or []:
        sys.stderr.write(line)
        if alarm := ALARM.search(line):
            with ALARMS.open("a") as file:
                print(alarm[0], file=file)


class Supervisor:
    def __init__(self) -> None:
        is_founder = sys.argv[1] == "db-1" and not FOUNDED.exists()
        FOUNDED.touch()
        ALARMS.touch()
        self.server: subprocess.Popen[str] | None = None
        if not HELD.exists():
            self.start(is_founder)

    def start(self, bootstraps: bool = False) -> None:
        (DATA / "mysql").mkdir(parents=True, exist_ok=True)
        options = ["--wsrep-new-cluster"] if bootstraps else []
        position = HELD.read_text() if HELD.exists() else recover_position()
        HELD.unlink(missing_ok=True)
        if position:
            options.append(f"--wsrep-start-position={position}")
        self.server = subprocess.Popen(SERVER + options, stderr=subprocess.PIPE, text=True, errors="replace")
        threading.Thread(target=watch, args=[self.server], daemon=True).start()

    def stop(self) -> None:
        if not self.server:
            return
        self.server.terminate()
        try:
            self.server.wait(GRACE_SECONDS)
        except subprocess.TimeoutExpired:
            print("The server ignores SIGTERM, and is killed.", file=sys.stderr)
            self.server.kill()
            self.server.wait()

    def obey(self, command: str) -> str:
        if command == "alarms":
            return ", ".join(sorted(set(ALARMS.read_text().splitlines())))
        if command == "release" and not HELD.exists():
            return ""
        print("The operator says:", command, file=sys.stderr)
        self.stop()
        if command == "hold":
            # As after a clean shutdown, the node must not restore its old primary component beside the new one.
            (DATA / "gvwstate.dat").unlink(missing_ok=True)
            position = recover_position()
            os.sync()
            HELD.write_text(position)
            return position or "none:-1"
        if command == "replace":
            shutil.rmtree(DATA)
            os.sync()
        if command == "bootstrap":
            with (DATA / "grastate.dat").open("r+") as file:
                state = file.read()
                file.seek(0)
                file.write(state.replace("safe_to_bootstrap: 0", "safe_to_bootstrap: 1"))
        self.start(command == "bootstrap")
        return ""

    def serve(self) -> None:
        listener = socket.create_server((os.environ["GLOMERS_ADDRESS"], 7000))
        listener.settimeout(RESTART_DELAY_SECONDS)
        while True:
            try:
                with listener.accept()[0] as connection:
                    # A command that has waited out a pause is out of date, so the operator sends it only after this greeting.
                    connection.sendall(b"?")
                    if command := connection.makefile().readline().strip():
                        connection.sendall(f"{self.obey(command)}\n".encode())
            except (TimeoutError, ConnectionError):
                pass
            if self.server and self.server.poll() is not None and not HELD.exists():
                print("The server has exited with", self.server.returncode, file=sys.stderr)
                self.start()


Supervisor().serve()
