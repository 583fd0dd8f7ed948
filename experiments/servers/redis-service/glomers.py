"""Lets Glomers call your functions as the operations of a test. `glomers library python` prints this file.

    def add(db, number):
        db.sadd("numbers", number)

    glomers.serve(add, connect=lambda: redis.Redis("db"))

A function that returns has succeeded. One that raises Failed has had no effect. After any other exception, the
operation is indeterminate.
"""

import contextlib
import json
import os
import sys
import sysconfig
import threading
import time
import traceback
from typing import Any, Callable, Dict, Optional, Set

Body = Dict[str, Any]
_NO_SUCH_FUNCTION, _INDETERMINATE, _FAILED = 10, 13, 14

# Messages get private copies of stdin and stdout, so that your code and its child processes can print freely.
_requests, _responses = os.fdopen(os.dup(0), encoding="utf-8"), os.fdopen(os.dup(1), "w")
os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
os.dup2(2, 1)
sys.stdout = sys.stderr
_output = threading.Lock()
_logged_places: Set[str] = set()


class Failed(Exception):
    """Raise this only if the operation has certainly had no effect, and never will."""


def serve(*functions: Callable[..., Any], connect: Optional[Callable[[], Any]] = None) -> None:
    """Calls the functions by their names, each call in a thread of its own, until the test ends.

    connect creates the state of one client, such as a connection, which each function gets as its first argument.
    After an indeterminate operation, the state is closed if it has a method close, and the client gets a new one.
    """
    by_name = {function.__name__: function for function in functions}
    states: Dict[str, Any] = {}

    def call(client: str, request: Body) -> Optional[Body]:
        name, deadline = request["type"], time.monotonic() + request.get("timeout_ms", 0) / 1000
        if name not in by_name or "args" not in request:
            return {"type": "error", "code": _NO_SUCH_FUNCTION, "text": "it serves calls of " + ", ".join(by_name)}
        state = []
        try:
            if connect:
                state.append(states.pop(client) if client in states else connect())
        except BaseException as error:
            return _describe(error, _FAILED) if time.monotonic() < deadline else None
        try:
            result = by_name[name](*state, *request["args"])
            response = {"type": name + "_ok", "value": json.loads(json.dumps(result, default=_as_json, allow_nan=False))}
        except BaseException as error:
            response = _describe(error, _FAILED if isinstance(error, Failed) else _INDETERMINATE)
        is_late = time.monotonic() >= deadline
        if state and (is_late or response.get("code") == _INDETERMINATE):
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
        threading.Thread(target=answer, args=(json.loads(line),), daemon=True).start()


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
    return {"type": "error", "code": code, "text": f"{place}: {error}"}
