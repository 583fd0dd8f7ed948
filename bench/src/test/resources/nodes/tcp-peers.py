#!/usr/bin/env python3
"""Each echo names functions of this file. The node runs each in a thread, and logs its result and how long it took.

n1 listens on three ports. It reads everything on the first, nothing on the second, and sends two halves on the third.
"""
import errno
import json
import select
import signal
import socket
import struct
import sys
import threading
import time
from socket import IPPROTO_TCP, SOL_SOCKET

READING, IDLE, HALVES = 7000, 7001, 7002
kept = []


def start(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


def log(text):
    sys.stderr.write(text + "\n")


def read_all(connection):
    length = 0
    try:
        while data := connection.recv(1 << 20):
            length += len(data)
        log(f"read: {length}")
    except OSError as e:
        log(f"read: {errno.errorcode[e.errno]}")


def send_halves(connection):
    connection.send(b"abcd")
    time.sleep(0.5)
    connection.send(b"efgh")
    kept.append(connection)


def serve(listener, handle):
    while True:
        start(handle, listener.accept()[0])


def connect(port, *options):
    """Sets the options, and connects. A fault that begins within a second strikes before the caller goes on."""
    connection = socket.socket()
    for option in options:
        connection.setsockopt(*option)
    connection.connect(("n1", port))
    time.sleep(1)
    return connection


def seconds(count):
    return struct.pack("ll", count, 0)


def keepalive():
    connection = connect(IDLE, *[(IPPROTO_TCP, option, 2) for option in (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT)])
    connection.setsockopt(SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    return connection.recv(1)


def unacknowledged(*options):
    connection = connect(IDLE, *options)
    connection.send(b"x")
    return connection.recv(1)


def user_timeout():
    return unacknowledged((IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 2000))


def late_connect(*options):
    time.sleep(1)
    return bool(connect(IDLE, *options))


def one_syn_retry():
    return late_connect((IPPROTO_TCP, socket.TCP_SYNCNT, 1))


def connect_timeout():
    return late_connect((SOL_SOCKET, socket.SO_SNDTIMEO, seconds(2)))


def fill():
    """Returns the megabytes that fit, and closes the connection."""
    with connect(READING) as connection:
        connection.setblocking(False)
        sent = 0
        while sent < 1e8 and select.select([], [connection], [], 1)[1]:
            sent += connection.send(bytes(1 << 20))
        log(f"sent: {sent}")
        return round(sent / 1e6)


def fill_and_wait():
    connection = connect(READING)
    connection.setblocking(False)
    sent = 0
    while select.select([], [connection], [], 1)[1]:
        sent += connection.send(bytes(1 << 20))
    log(f"sent: {sent}")
    kept.append(connection)


def send_timeout():
    connection = connect(IDLE, (SOL_SOCKET, socket.SO_SNDTIMEO, seconds(2)))
    if not 0 < connection.send(bytes(8_000_000)) < 8_000_000:
        return "no short count"
    while True:
        connection.send(bytes(1_000_000))


def closed_window():
    connect(IDLE, (IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 3000)).sendall(bytes(8_000_000))


def large_send():
    with connect(READING) as connection:
        return connection.send(bytes(3_000_000)) + connection.sendmsg([bytes(1_000_000), b"", bytes(1_000_000)])


def interrupted_send():
    connection = connect(IDLE)
    threading.Timer(2, signal.pthread_kill, (threading.get_ident(), signal.SIGUSR1)).start()
    return 0 < connection.send(bytes(8_000_000)) < 8_000_000


def wait_all():
    connection = socket.create_connection(("n1", HALVES))
    return connection.recv(8, socket.MSG_WAITALL | socket.MSG_PEEK) + connection.recv(8, socket.MSG_WAITALL)


def wait_all_unpeeked():
    return socket.create_connection(("n1", HALVES)).recv(8, socket.MSG_WAITALL)


def closed_port():
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.connect(("n1", IDLE))
        udp.settimeout(1)
        udp.send(b"x")
        return udp.recv(1)


def all_read():
    connection = connect(READING)
    connection.send(b"x")
    return connection.recv(1)


def muted():
    """Prints a line that is not a message, and then uses a short timer, the old connection and a new one."""
    with connect(READING) as connection:
        print("no message", flush=True)
        time.sleep(0.2)
        connection.send(b"x")
    return wait_all_unpeeked()


def tcp_info():
    """Returns tcpi_rto, tcpi_last_data_recv, tcpi_rtt, tcpi_rttvar and tcpi_snd_cwnd."""
    with connect(READING) as connection:
        connection.send(b"x")
        return struct.unpack_from("8xI40xI12xII4xI", connection.getsockopt(IPPROTO_TCP, socket.TCP_INFO, 104))


def timestamps():
    so_timestampns = 35
    socket.socket().setsockopt(SOL_SOCKET, so_timestampns, 1)


def run(name):
    begin = time.monotonic()
    try:
        result = globals()[name]()
    except OSError as e:
        result = errno.errorcode.get(e.errno, e)
    log(f"{name}: {result} after {time.monotonic() - begin:.1f} s")


signal.signal(signal.SIGUSR1, lambda *_: None)
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    if body.get("node_id") == "n1":
        for port, handler in (READING, read_all), (IDLE, kept.append), (HALVES, send_halves):
            start(serve, socket.create_server(("", port)), handler)
    for word in body.get("echo", "").split():
        start(run, word)
    reply = dict(body, type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
