#!/usr/bin/python3
"""Solutions of broadcast and kafka that keep their lists in seq-kv. The argument is "correct" or "careless".

The careless one takes each answer of seq-kv for the newest: it reads without writing first, and writes a log without a cas.
"""
import json
import sys

IS_CORRECT = sys.argv[1] == "correct"
me, calls, requests = "", 0, []


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def receive():
    return json.loads(sys.stdin.readline() or sys.exit())


def ask(store="seq-kv", **body):
    global calls
    calls += 1
    send(store, {**body, "msg_id": calls})
    while (message := receive())["src"] != store:
        requests.append(message)
    return message["body"]


def load(key):
    return ask(type="read", key=key).get("value", [])


def append(key, value):
    """Returns the index of the value. A cas that changes the list succeeds only on the newest one."""
    while True:
        old = load(key)
        if ask(type="cas", key=key, to=old + [value], create_if_not_exists=True, **{"from": old})["type"] == "cas_ok":
            return len(old)


def overwrite(key, value):
    old = load(key)
    ask(type="write", key=key, value=old + [value])
    return len(old)


def handle(body):
    if body["type"] == "broadcast":
        append("values", body["message"])
    elif body["type"] == "read":
        if IS_CORRECT:
            ask(type="write", key="barrier", value=[me, calls])
        return {"messages": load("values")}
    elif body["type"] == "send":
        return {"offset": (append if IS_CORRECT else overwrite)("log " + body["key"], body["msg"])}
    elif body["type"] == "poll":
        logs = {key: list(enumerate(load("log " + key)))[offset:] for key, offset in body["offsets"].items()}
        return {"msgs": {key: log for key, log in logs.items() if log}}
    elif body["type"] == "commit_offsets":
        for key, offset in body["offsets"].items():
            append("commits " + key, offset)
    elif body["type"] == "list_committed_offsets":
        ask(type="write", key="barrier", value=[me, calls])
        commits = {key: load("commits " + key) for key in body["keys"]}
        return {"offsets": {key: max(offsets) for key, offsets in commits.items() if offsets}}
    return {}


while True:
    request = requests.pop(0) if requests else receive()
    me = request["dest"]
    asked = request["body"]
    send(request["src"], {"type": asked["type"] + "_ok", "in_reply_to": asked["msg_id"], **handle(asked)})
