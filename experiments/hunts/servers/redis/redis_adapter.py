#!/usr/bin/python3 -B
"""The operations of redis-service.yaml."""

import glomers
from redis.backoff import NoBackoff  # type: ignore[import]
from redis.client import Redis  # type: ignore[import]
from redis.exceptions import ConnectionError as RedisConnectionError  # type: ignore[import]
from redis.retry import Retry  # type: ignore[import]


def connect() -> Redis:
    """One retry replaces a connection that has broken unnoticed. That is safe only because both commands are idempotent."""
    return Redis("db", socket_timeout=1, retry=Retry(NoBackoff(), 1), retry_on_error=[RedisConnectionError])


def add(db: Redis, number: int) -> None:
    db.sadd("numbers", number)


def read(db: Redis) -> list[int]:
    return sorted(map(int, db.smembers("numbers")))


glomers.serve(add, read, connect=connect)
