"""Lets Glomers call your functions as the operations of a test. `glomers library python` prints this file.

    def add(db, number):
        db.sadd("numbers", number)

    glomers.serve(add, connect=lambda: redis.Redis("db"))

A function that returns has succeeded. One that raises Failed has had no effect. After any other exception, the
operation is indeterminate. Raise ServerError for a response with a 5xx status.

The fault membership calls remove_member and add_member with the name of a node.
"""

import contextlib
import json
import math
import os
import sys
import sysconfig
import threading
import time
import traceback
from typing import Any, Callable, Dict, List, Optional, Set

Body = Dict[str, Any]
_NO_SUCH_FUNCTION, _INDETERMINATE, _FAILED = 10, 13, 14

# Messages get private copies of stdin and stdout, so that your code and its child processes can print freely.
_requests, _responses = os.fdopen(os.dup(0), encoding="utf-8"), os.fdopen(os.dup(1), "w")
os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
os.dup2(2, 1)
sys.stdout = sys.stderr
_output = threading.Lock()
_logged_places: Set[str] = set()
_initial_members: List[str] = []


class Failed(Exception):
    """Raise this only if the operation has certainly had no effect, and never will."""

    def __init__(self, reason: object = "", code: int = _FAILED) -> None:
        """code is one of Maelstrom's definite errors, if a built-in workload expects a certain one."""
        super().__init__(reason)
        self.code = code


class ServerError(Exception):
    """The server has responded with a 5xx status. The operation is indeterminate, and server-errors applies to it."""

    def __init__(self, status: int, response: object = "") -> None:
        super().__init__(f"{status} {response}".rstrip())
        self.status = status


def serve(*functions: Callable[..., Any], connect: Optional[Callable[[], Any]] = None) -> None:
    """Calls the functions by their names, each call in a thread of its own, until the test ends.

    connect creates the state of one client, such as a connection, which each function gets as its first argument.
    After an indeterminate operation, the state is closed if it has a method close, and the client gets a new one.

    The functions also answer Maelstrom's messages, whose fields they get by name. A dict that one returns has the fields
    of the response, and any other result is its field value. A function init(node_id, node_ids) runs before all others.
    """
    by_name = {function.__name__: function for function in functions}
    states: Dict[str, Any] = {}

    def call(client: str, request: Body) -> Optional[Body]:
        name, deadline = request["type"], time.monotonic() + request.get("timeout_ms", math.inf) / 1000
        if name not in by_name:
            return {"type": "error", "code": _NO_SUCH_FUNCTION, "text": "it serves calls of " + ", ".join(by_name)}
        state = []
        try:
            if connect:
                state.append(states.pop(client) if client in states else connect())
        except BaseException as error:
            return _describe(error, _FAILED) if time.monotonic() < deadline else None
        try:
            fields = _apply(by_name[name], state, request)
            response = {**json.loads(json.dumps(fields, default=_as_json, allow_nan=False)), "type": name + "_ok"}
        except BaseException as error:
            response = _describe(error, error.code if isinstance(error, Failed) else _INDETERMINATE)
        is_late = time.monotonic() >= deadline
        if state and (is_late or _changes_members(request) or response.get("code") == _INDETERMINATE):
            threading.Thread(target=_close, args=state, daemon=True).start()  # Closing may block.
        elif state:
            states[client] = state[0]
        return None if is_late else response

    def answer(message: Body) -> None:
        request = message["body"]
        response = {"type": "init_ok"} if "node_ids" in request else call(message["src"], request)
        if response:
            body = {**response, "in_reply_to": request["msg_id"]}
            with _output:
                print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), file=_responses, flush=True)

    for line in _requests:
        message = json.loads(line)
        if "node_ids" in message["body"]:
            _initialize(by_name.get("init"), message["body"])
        threading.Thread(target=answer, args=(message,), daemon=True).start()


def initial_members() -> List[str]:
    """The nodes that form the cluster at first. They are known from the first call of init or connect on."""
    return list(_initial_members)


def _initialize(init: Optional[Callable[..., Any]], request: Body) -> None:
    _initial_members[:] = request.get("initial_member_ids", request["node_ids"])
    if init and "initial_member_ids" in request and not _takes(init, "initial_member_ids"):
        del request["initial_member_ids"]
    if init:
        _apply(init, [], request)


def _takes(function: Callable[..., Any], name: str) -> bool:
    import inspect  # Its import is slow, and only the fault membership needs it.
    return any(each.name == name or each.kind is each.VAR_KEYWORD for each in inspect.signature(function).parameters.values())


def _changes_members(request: Body) -> bool:
    """The client of such a request sends nothing else."""
    return request["type"] in ("add_member", "remove_member") and "node_id" in request


def _apply(function: Callable[..., Any], state: List[Any], request: Body) -> Body:
    """Returns the fields of the response."""
    if "args" in request:
        return {"value": function(*state, *request["args"])}
    if _changes_members(request) and not _takes(function, "node_id"):
        return {"value": function(*state, request["node_id"])}
    result = function(*state, **{name: value for name, value in request.items() if name not in ("type", "msg_id")})
    return result if isinstance(result, dict) else {} if result is None else {"value": result}


def _as_json(value: Any) -> Any:
    if isinstance(value, bytes):
        return value.decode()
    if isinstance(value, (set, frozenset)):
        return sorted(value)
    raise TypeError(f"the function returned a {type(value).__name__}, which JSON cannot express")


def _close(state: Any) -> None:
    with contextlib.suppress(Exception):
        state.close()


def _describe(error: BaseException, code: int) -> Body:
    """Names the innermost line of the user's own code. Logs the traceback of the first such error at that line."""
    libraries = (__file__, sysconfig.get_path("stdlib"), "<")
    frames = traceback.extract_tb(error.__traceback__)
    own = [frame for frame in frames if not frame.filename.startswith(libraries) and "-packages/" not in frame.filename]
    place = (f"{os.path.basename(own[-1].filename)}:{own[-1].lineno}: " if own else "") + type(error).__name__
    if place not in _logged_places and not isinstance(error, Failed):
        _logged_places.add(place)
        # Glomers reports a plain traceback as a bug of this program. Most exceptions only show what the server did.
        margin = "" if isinstance(error, (NameError, AttributeError, TypeError)) else "| "
        lines = "".join(traceback.format_exception(type(error), error, error.__traceback__)).splitlines()
        sys.stderr.write("".join(f"{margin}{line}\n" for line in lines))
    status = {"status": error.status} if isinstance(error, ServerError) else {}
    return {"type": "error", "code": code, "text": f"{place}: {error}", **status}
