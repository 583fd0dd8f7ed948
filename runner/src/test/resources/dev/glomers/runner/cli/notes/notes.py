"""A small REST service with an OpenAPI description. The variable BUG plants one bug."""
import json
import os
import re
import sqlite3
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlparse

BUG = os.environ.get("BUG", "")
PAGE = 20
FIELDS = ("title", "body", "done")

lock = threading.Lock()
db = sqlite3.connect(os.path.join(os.environ["GLOMERS_STORAGE"], "notes.db"), check_same_thread=False)
db.row_factory = sqlite3.Row
db.executescript("""
    CREATE TABLE IF NOT EXISTS folders (id INTEGER PRIMARY KEY, name TEXT);
    CREATE TABLE IF NOT EXISTS notes (id INTEGER PRIMARY KEY AUTOINCREMENT, folder INTEGER, title TEXT, body TEXT, done INTEGER);
""")


def query(sql, *values):
    with lock:
        rows = [dict(row) for row in db.execute(sql, values)]
        if BUG != "lost-write":
            db.commit()
        return rows


def commit_later():
    while True:
        time.sleep(0.5)
        with lock:
            db.commit()


def work():
    """Stands for a round trip to another server."""
    time.sleep(0.005)


def shown(note):
    return {**note, "done": bool(note["done"])}


def create_note(folder, fields):
    title = fields["title"]
    is_free = not query("SELECT id FROM notes WHERE folder = ? AND title = ?", folder, title)
    work()
    taken = "0" if BUG == "double-creation" else "EXISTS (SELECT 1 FROM notes WHERE folder = ?1 AND title = ?2)"
    rows = is_free and query(f"INSERT INTO notes SELECT NULL, ?1, ?2, '', 0 WHERE NOT {taken} RETURNING *", folder, title)
    return (201, shown(rows[0])) if rows else (409, {"message": "the title is taken"})


def on_note(method, number, fields):
    rows = query("SELECT * FROM notes WHERE id = ?", number)
    if not rows:
        return 404, {"message": "no such note"}
    note = rows[0]
    if method == "DELETE":
        query("DELETE FROM notes WHERE id = ?", number)
        return 204, None
    if method == "PATCH":
        work()
        note.update(fields)
        written = [name for name in FIELDS if name in fields or BUG == "lost-update"]
        query(f"UPDATE notes SET {', '.join(name + ' = ?' for name in written)} WHERE id = ?", *map(note.get, written), number)
    return 200, shown(note)


def route(method, url, fields):
    if url.path == "/api/folders" and method == "POST":
        return 201, query("INSERT INTO folders VALUES (NULL, ?) RETURNING *", fields["name"])[0]
    if match := re.fullmatch(r"/api/folders/(\d+)/notes", url.path):
        if method == "POST":
            return create_note(int(match[1]), fields)
        start = (int(parse_qs(url.query).get("page", [1])[0]) - 1) * PAGE
        rows = query("SELECT * FROM notes WHERE folder = ? ORDER BY id LIMIT ? OFFSET ?", int(match[1]), PAGE, start)
        if start > 0 and not rows:
            return 400, {"message": "no such page"}
        return 200, {"items": [shown(row) for row in rows]}
    if match := re.fullmatch(r"/api/notes/(\d+)", url.path):
        return on_note(method, int(match[1]), fields)
    if method == "POST" and url.path.startswith("/api/admin"):
        os._exit(1)
    return 404, {"message": "no such path"}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def respond(self):
        fields = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        if self.path == "/openapi.json":
            with open(os.path.join(os.path.dirname(__file__), "description.json")) as file:
                status, value = 200, json.load(file)
        elif self.path == "/api/login":
            status, value = (200, {"access_token": "t0"}) if fields.get("password") == "secret" else (401, {})
        elif self.headers.get("Authorization") != "Bearer t0":
            status, value = 401, {"message": "please log in"}
        else:
            status, value = route(self.command, urlparse(self.path), fields)
        data = b"" if value is None else json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_GET = do_POST = do_PATCH = do_DELETE = respond

    def log_message(self, *arguments):
        pass


if BUG == "lost-write":
    threading.Thread(target=commit_later, daemon=True).start()
ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer(("0.0.0.0", 8080), Handler).serve_forever()
