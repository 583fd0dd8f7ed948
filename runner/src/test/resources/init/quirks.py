"""Small services that each have one quirk, which the argument chooses."""
import os
import sys

from base import NUMBER, TEXT, collection, content, serve

NAME = {"name": TEXT}, ["name"]
ACTION = {"post": {"responses": {"200": {"description": "Done."}}}}


def conflict():
    def rule(request, body, rows):
        if request.command == "POST" and any(row["date"] == body["date"] for row in rows):
            return 409, {"message": "That day is taken"}

    serve(collection("/bookings", {"title": TEXT, "date": {**TEXT, "format": "date"}}, ["title", "date"]), rule)


def key():
    serve(collection("/notes", *NAME),
          lambda request, body, rows: None if request.headers["X-API-Key"] == "test" else (401, {}))


def optional():
    serve(collection("/orders", {"quantity": NUMBER, "coupon_code": TEXT}, ["quantity"]),
          lambda request, body, rows: (404, {"detail": "No such coupon"}) if body.get("coupon_code") else None)


def parent():
    serve({**collection("/servers/{server_id}/zones", *NAME), "/servers": {"get": {}}},
          lambda request, body, rows: (200, [{"id": "main"}]) if request.path == "/servers" else None)


def admin():
    paths = collection("/api/admin/flags", *NAME)
    paths["/api/admin/flags"]["post"]["tags"] = ["Flag Management"]
    paths["/api/frontend"] = {"get": {}, "post": {"requestBody": content({"properties": {"appName": TEXT}})}}
    serve(paths, lambda request, body, rows: (200, {"toggles": []}) if request.path == "/api/frontend" else None)


def characters():
    serve(collection("/notes", {"mood": {**TEXT, "example": "It\u0080s $5"}}, ["mood"]))


def undescribed():
    def rule(request, body, rows):
        if request.command != "POST":
            return None
        if "kind" not in body:
            return 422, {"error": "kind is required"}
        if body["kind"] != "native":
            return 422, {"error": "kind must be one of: native, replica"}
        return None if body["ttl"] >= 300 else (422, {"errors": {"ttl": ["must be at least 300"]}})

    serve(collection("/zones", {"ttl": NUMBER}, ["ttl"]), rule)


def attachment():
    def rule(request, body, rows):
        if request.command == "POST" and request.path.count("/") == 3:
            is_song = any(row["id"] == body["song_id"] and "title" in row for row in rows)
            return None if is_song else (404, {})

    serve({**collection("/playlists", *NAME), **collection("/songs", {"title": TEXT}, ["title"]),
           **collection("/playlists/{playlist}/songs", {"song_id": NUMBER}, ["song_id"])}, rule)


def pages():
    def rule(request, body, rows):
        if request.command == "GET" and request.path.split("?")[0] == "/notes":
            return (200, {"items": rows}) if request.path in ("/notes", "/notes?page=1") else (400, {})

    paths = collection("/notes", *NAME)
    paths["/notes"]["get"]["parameters"] = [{"name": "page", "in": "query", "schema": NUMBER}]
    serve(paths, rule)


def upsert():
    stored = {}

    def rule(request, body, rows):
        if request.command == "PUT":
            stored[request.path] = body
        return (200, stored[request.path]) if request.path in stored else None

    serve({"/files/{name}": {"get": {}, "put": {"requestBody": content({"properties": {"text": TEXT}})}}}, rule)


def silent():
    def rule(request, body, rows):
        if request.command == "POST":
            rows.append({**body, "id": len(rows) + 1})
            return 201, {}

    serve(collection("/notes", *NAME), rule)


def unnamed():
    def rule(request, body, rows):
        if "from_id" not in body:
            return None
        source = next((row for row in rows if row["id"] == body["from_id"]), None)
        if not source:
            return 404, {"error": "No such purse"}
        return None if source.get("balance") else (409, {})

    serve({**collection("/purses", {"name": TEXT, "balance": {**NUMBER, "default": 0}}, ["name"]),
           **collection("/moves", {"from_id": NUMBER, "to_id": NUMBER}, ["from_id", "to_id"])}, rule)


def procedures():
    def rule(request, body, rows):
        name, _, number = request.path.partition("?id=")
        if name not in ("/GetNoteInfo", "/UpdateNote"):
            return None
        # A guessed id must not work by chance.
        row = next((row for row in rows if row["id"] == number), None)
        if not row:
            return 404, {}
        row.update(body)
        return 200, row

    def create(request, body, rows):
        if request.path != "/CreateNote":
            return rule(request, body, rows)
        rows.append({**body, "id": f"n{len(rows)}"})
        return 200, rows[-1]

    item = {"parameters": [{"name": "id", "in": "query", "required": True, "schema": TEXT}]}
    write = {"requestBody": content({"properties": {"name": TEXT}, "required": ["name"]})}
    serve({"/CreateNote": {"post": write}, "/UpdateNote": {"post": {**write, **item}},
           "/GetNoteInfo": {"get": item}, "/ListNotes": {"get": {}}}, create)


def named():
    groups = {}

    def rule(request, body, rows):
        if not request.path.startswith("/groups/"):
            return None
        name, _, part = request.path[len("/groups/"):].partition("/")
        if request.command == "POST" and not part:
            return (409, {}) if name in groups else (201, groups.setdefault(name, []))
        if name not in groups or request.command == "DELETE" and body not in groups[name]:
            return 404, {}
        if part:
            (groups[name].append if request.command == "POST" else groups[name].remove)(body)
        return 200, groups[name]

    addition = {"requestBody": content({"properties": {"text": TEXT}})}
    serve({"/groups/{name}": {"get": {}, "post": {}}, "/groups/{name}/tags": {"post": addition, "delete": {}}}, rule)


def numbered():
    paths = {path.replace("{id}", "{index}"): item for path, item in collection("/issues", *NAME).items()}
    paths["/issues/{index}"]["parameters"][0]["name"] = "index"
    serve(paths, lambda request, body, rows: body.update(number=len(rows) + 1) if request.command == "POST" else None)


def flags():
    def rule(request, body, rows):
        if "write" not in body:
            return None
        _, _, number, action = request.path.split("/")
        if body["write"]:
            rows[int(number) - 1]["write"] = True if action == "allow" else None
        return 200, {}

    change = {"post": {"requestBody": content({"properties": {"write": {"type": "boolean"}}})}}
    serve({**collection("/notes", *NAME), "/notes/{id}/allow": change, "/notes/{id}/deny": change}, rule)


def large():
    others = [f"/report{number}" for number in range(20)] + ["/notes/{id}/history", "/archive/notes"]
    serve({**collection("/notes", *NAME), **{path: {"get": {}} for path in others}})


def lockout():
    seen = set()

    def rule(request, body, rows):
        if seen & {"/leave", "/bye"}:
            return 401, {}
        if request.path == "/halt":
            os._exit(1)
        seen.add(request.path)

    serve({"/leave": ACTION, "/halt": ACTION, "/bye": {"get": {}}, **collection("/sessions", *NAME)}, rule)


globals()[sys.argv[1]]()
