#!/usr/bin/env python3
"""Saves a set in one of several ways, and never syncs. Only the ways "rename" and "backup" survive every kill.

A second argument names another directory for the files than the storage directory."""
import json
import os
import sys
import time

way = sys.argv[1]
os.chdir(sys.argv[2] if sys.argv[2:] else os.environ["GLOMERS_STORAGE"])


def load():
    for name in "set.json", "backup":
        if os.path.exists(name):
            with open(name) as file:
                return json.loads(file.read() or ("" if way == "truncate-and-crash" else "[]"))
    return []


def write(name):
    with open(name, "w") as file:
        json.dump(elements, file)


def save():
    if way in ("truncate", "truncate-and-crash"):
        return write("set.json")
    has_backup = way == "backup" and os.path.exists("set.json")
    if has_backup:
        os.rename("set.json", "backup")
    write("set.new")
    if way == "delete-then-rename" and os.path.exists("set.json"):
        os.remove("set.json")
    os.rename("set.new", "set.json")
    if has_backup:
        time.sleep(0.001)
        os.remove("backup")


elements = load()
for line in sys.stdin:
    m = json.loads(line)
    request = m["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] == "init" and way == "rewrite-at-init":
        write("set.json")
    if request["type"] == "add":
        elements.append(request["element"])
        save()
    if request["type"] == "read":
        body["value"] = elements
    print(json.dumps({"src": m["dest"], "dest": m["src"], "body": body}), flush=True)
