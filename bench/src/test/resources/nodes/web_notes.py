"""A correct service with a login form, projects whose ids it chooses, and lists that have pages of five notes."""
import json
import secrets
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs

PAGE = 5
form_tokens, sessions, accounts, projects = set(), set(), set(), {}


def issue(known):
    token = secrets.token_hex(8)
    known.add(token)
    return token


class Notes(BaseHTTPRequestHandler):
    def reply(self, status, value, headers=()):
        data = (value if isinstance(value, str) else json.dumps(value)).encode()
        self.send_response(status)
        for name, text in [("Content-Length", len(data)), *headers]:
            self.send_header(name, text)
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self):
        if self.path == "/login":
            form = f'<html><form><input type="hidden" name="token" value="{issue(form_tokens)}"></form></html>'
            return self.reply(200, form, [("Content-Type", "text/html")])
        path, _, number = self.path.partition("?page=")
        page = int(number or 1)
        has_more = len(projects[path]) > page * PAGE
        link = [("Link", f'<https://notes.example{path}?page={page + 1}>; rel="next"')]
        self.reply(200, projects[path][(page - 1) * PAGE:page * PAGE], link if has_more else [])

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/accounts":
            self.reply(201, {"token": issue(accounts)})
        elif self.path == "/projects" and self.headers["Authorization"] in accounts:
            name = secrets.token_hex(8)
            projects["/projects/" + name] = []
            self.reply(201, {"id": name})
        elif self.path == "/login" and parse_qs(body)["token"][0] in form_tokens:
            self.reply(302, "", [("Location", "/"), ("Set-Cookie", "session=" + issue(sessions))])
        elif self.path in projects and self.headers.get("Cookie", "").removeprefix("session=") in sessions:
            projects[self.path].append(json.loads(body))
            self.reply(201, {})
        else:
            self.reply(403, {"error": "forbidden"})


ThreadingHTTPServer(("0.0.0.0", 8080), Notes).serve_forever()
