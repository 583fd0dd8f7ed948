"""Polls with HTML forms, cookie sessions and CSRF tokens. Concurrent votes can get lost."""
import re
import secrets
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

passwords, tokens, logged_in, polls = {}, {}, set(), []


class Handler(BaseHTTPRequestHandler):
    def answer(self, status, text="", **headers):
        page = f'<p>{text}</p><input type="hidden" name="_csrf" value="{tokens[self.session]}">'.encode()
        self.send_response(status)
        headers.update({"Content-Type": "text/html", "Content-Length": len(page), "Set-Cookie": f"{self.session}; Path=/"})
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(page)

    def serve(self):
        form = dict(parse_qsl(self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()))
        self.session = self.headers.get("Cookie") or "session=" + secrets.token_hex()
        token = tokens.setdefault(self.session, secrets.token_hex())
        if self.command == "POST" and form.get("_csrf") != token:
            self.answer(403)
        elif self.path == "/":
            self.answer(200)
        elif self.path == "/signup":
            passwords[form["username"]] = form["password"]
            self.answer(303, Location="/")
        elif self.path == "/login" and passwords.get(form["username"]) == form["password"]:
            logged_in.add(self.session)
            tokens[self.session] = secrets.token_hex()
            self.answer(303, Location="/")
        elif self.session in logged_in:
            self.serve_polls(form)
        else:
            self.answer(401)

    def serve_polls(self, form):
        if self.path == "/polls" and self.command == "POST":
            polls.append({"title": form["title"], "votes": 0})
            return self.answer(303, Location=f"/polls/{len(polls) - 1}")
        route = re.fullmatch(r"/polls/(\d+)(/vote)?", self.path)
        if not route or int(route[1]) >= len(polls):
            return self.answer(404)
        poll = polls[int(route[1])]
        if not route[2]:
            return self.answer(200, f"{poll['title']} has {poll['votes']} votes.")
        votes = poll["votes"]
        time.sleep(0.01)
        poll["votes"] = votes + 1
        self.answer(303, Location=f"/polls/{route[1]}")

    do_GET = do_POST = serve


ThreadingHTTPServer(("0.0.0.0", 8080), Handler).serve_forever()
