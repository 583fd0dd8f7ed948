#!/usr/bin/env python3
"""Waits for five seconds in several ways at once, and logs how many seconds each wait has taken."""
import ctypes
import json
import os
import sys
import threading
import time

libc = ctypes.CDLL(None)
ABSOLUTE = 1


def deadline(clock):
    return divmod(time.clock_gettime_ns(clock) + 5 * 10**9, 10**9)


def longs(*values):
    return (ctypes.c_long * len(values))(*values)


def sleep(clock):
    libc.clock_nanosleep(clock, ABSOLUTE, longs(*deadline(clock)), None)


def semaphore(clock):
    memory = ctypes.create_string_buffer(64)
    libc.sem_init(memory, 0, 0)
    libc.sem_clockwait(memory, clock, longs(*deadline(clock)))


def timer(clock):
    fd = libc.timerfd_create(clock, 0)
    libc.timerfd_settime(fd, ABSOLUTE, longs(0, 0, *deadline(clock)), None)
    os.read(fd, 8)


def duration(clock):
    libc.clock_nanosleep(clock, 0, longs(5, 0), None)


def measure(wait, name, clock):
    begin = time.monotonic()
    wait(clock)
    os.write(2, f"{name} {wait.__name__} {round(time.monotonic() - begin)}\n".encode())


for kind in sleep, semaphore, timer, duration:
    for named_clock in ("wall", time.CLOCK_REALTIME), ("monotonic", time.CLOCK_MONOTONIC):
        threading.Thread(target=measure, args=(kind, *named_clock)).start()
for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "read":
        body["value"] = []
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
