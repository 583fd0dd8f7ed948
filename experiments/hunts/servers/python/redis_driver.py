"""Connects to Redis and Valkey with redis-py, which is Debian's package python3-redis."""

from adapter import TIMEOUT
from redis.backoff import NoBackoff  # type: ignore[import]
from redis.client import Redis  # type: ignore[import]
from redis.exceptions import ConnectionError as RedisConnectionError  # type: ignore[import]
from redis.exceptions import ResponseError
from redis.retry import Retry  # type: ignore[import]

__all__ = ["Redis", "ResponseError", "connect"]


def connect(host: str, port: int) -> Redis:
    """The client has one connection, and never repeats a command, which could apply a write twice."""
    try:
        return Redis(
            host, port, socket_timeout=TIMEOUT, decode_responses=True, retry=Retry(NoBackoff(), 0), single_connection_client=True
        )
    except RedisConnectionError as error:
        raise ConnectionRefusedError(str(error)) from error  # No command has been sent.
