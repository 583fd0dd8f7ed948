"""Enqueues one dependent job before its dependency fails, and one after. Exits with 0 if only the first one runs."""

import os
import sys

from redis import Redis  # type: ignore[import]
from rq import Queue, Worker
from rq.job import Dependency

queue = Queue(connection=Redis.from_url(os.environ["REDIS_URL"]))


def run_all_jobs() -> None:
    """A new worker also runs the maintenance tasks."""
    Worker([queue], connection=queue.connection).work(burst=True, logging_level="CRITICAL")


parent = queue.enqueue("operator.truediv", 1, 0)
dependency = Dependency(jobs=[parent], allow_failure=True)
early = queue.enqueue("os.getpid", depends_on=dependency)
run_all_jobs()
late = queue.enqueue("os.getpid", depends_on=dependency)
run_all_jobs()

states = [job.get_status().value for job in (parent, early, late)]
print("The parent is {}, the early child is {}, and the late child is {}.".format(*states))
print("late.dependencies_are_met():", late.dependencies_are_met())
sys.exit(0 if states == ["failed", "finished", "deferred"] else 1)
