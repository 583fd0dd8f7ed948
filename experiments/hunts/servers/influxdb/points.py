"""The operations of influxdb.yaml, which keep numbers as points."""

import json
import urllib.parse
import urllib.request
from typing import Any

import glomers


def call(endpoint: str, content: str) -> bytes:
    request = urllib.request.Request(f"http://db:8086/{endpoint}?db=test", content.encode())
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=1) as response:
        return response.read()


def query(statement: str) -> Any:
    """InfluxDB reports a failed statement with the status 200."""
    result = json.loads(call("query", urllib.parse.urlencode({"q": statement})))["results"][0]
    if "error" in result:
        raise OSError(result["error"])
    return result


def add(number: int) -> None:
    call("write", f"numbers number={number}i {number}")  # a point replaces another one with the same time


def read() -> list[int]:
    found = query("SELECT number FROM numbers").get("series", [])
    return [number for series in found for _, number in series["values"]]


query("CREATE DATABASE test")
glomers.serve(add, read)
