"""Keeps a number in the embedding, the document and the metadata of a record, through Chroma's HTTP API."""

import json
from http.client import HTTPConnection
from typing import Any

import glomers

COLLECTIONS = "/api/v2/tenants/default_tenant/databases/default_database/collections"
FIELDS = ["embeddings", "documents", "metadatas"]
# By default, Chroma saves its vector index after every 1,000 records.
CONFIGURATION = {"hnsw": {"sync_threshold": 5}}
collection = ""


def send(method: str, path: str, body: object = None) -> Any:
    connection = HTTPConnection("chroma", 8000, timeout=5)
    try:
        connection.connect()
    except OSError as error:
        raise glomers.Failed(error)
    connection.request(method, COLLECTIONS + path, json.dumps(body), {"Content-Type": "application/json"})
    response = connection.getresponse()
    text = response.read().decode()
    connection.close()
    if response.status >= 500:
        raise glomers.ServerError(response.status, text)
    if response.status >= 400:
        raise RuntimeError(text)
    return json.loads(text)


def create() -> None:
    global collection
    collection = send("POST", "", {"name": "records", "configuration": CONFIGURATION})["id"]


def record(key: int, number: int) -> dict[str, object]:
    return {"ids": [str(key)], "embeddings": [[key, number]], "documents": [str(number)], "metadatas": [{"key": key, "number": number}]}


def upsert(key: int, number: int) -> None:
    send("POST", f"/{collection}/upsert", record(key, number))


def delete(key: int) -> None:
    send("POST", f"/{collection}/delete", {"ids": [str(key)]})


def oldest_number(embeddings: list[list[float]], documents: list[str], metadatas: list[dict[str, int]]) -> int | None:
    """The parts of a record may differ while it is written, but none of them may be stale."""
    return min(int(embeddings[0][1]), int(documents[0]), metadatas[0]["number"]) if documents else None


def get(key: int) -> int | None:
    found = send("POST", f"/{collection}/get", {"ids": [str(key)], "include": FIELDS})
    return oldest_number(*(found[field] for field in FIELDS))


def query(key: int) -> int | None:
    found = send("POST", f"/{collection}/query", {"query_embeddings": [[key, 0]], "where": {"key": key}, "include": FIELDS})
    return oldest_number(*(found[field][0] for field in FIELDS))


def configure(ef_search: int) -> None:
    send("PUT", f"/{collection}", {"new_name": f"records-{ef_search}", "new_configuration": {"hnsw": {"ef_search": ef_search}}})


def scratch(number: int) -> None:
    """Creates, fills and deletes another collection."""
    other = send("POST", "", {"name": f"scratch-{number}", "configuration": CONFIGURATION})["id"]
    send("POST", f"/{other}/add", record(0, number))
    send("DELETE", f"/scratch-{number}")


glomers.serve(create, upsert, delete, get, query, configure, scratch)
