"""Enqueues each documented kind of job, and lists the jobs that have not come to their end."""

from datetime import timedelta
from typing import Any

import glomers
from redis import Redis  # type: ignore[import]
from rq import Queue, Repeat, Retry
from rq.job import Dependency, Job

WORK = "rq_worker.work"
KEEP = {"result_ttl": 86400}
queue = Queue(connection=Redis("redis"))
accepted: list[str] = []


def submit(name: str, failures: int, duration_ms: int, **options: Any) -> None:
    accepted.append(queue.enqueue(WORK, failures, duration_ms, job_id=name, **KEEP, **options).id)


def enqueue(job: dict[str, Any]) -> None:
    submit(job["id"], job["failures"], job["ms"])


def retry(job: dict[str, Any]) -> None:
    submit(job["id"], job["failures"], 0, retry=Retry(max=2, interval=job["interval"]))


def repeat(job: dict[str, Any]) -> None:
    submit(job["id"], 0, 0, repeat=Repeat(times=2, interval=job["interval"]))


def schedule(name: str) -> None:
    accepted.append(queue.enqueue_in(timedelta(seconds=1), WORK, 0, 0, job_id=name, **KEEP).id)


def latest(count: int) -> Dependency:
    if not accepted:
        raise glomers.Failed("there is no job to depend on")
    return Dependency(jobs=accepted[-count:], allow_failure=True)


def depend(job: dict[str, Any]) -> None:
    submit(job["id"], 0, 0, depends_on=latest(job["parents"]))


def depend_in_bulk(job: dict[str, Any]) -> None:
    data = Queue.prepare_data(WORK, (0, 0), job_id=job["id"], depends_on=latest(job["parents"]), **KEEP)
    accepted.extend(each.id for each in queue.enqueue_many([data]))


def requeue() -> None:
    for name in queue.failed_job_registry.get_job_ids()[:1]:
        queue.failed_job_registry.requeue(name)


def unfinished() -> list[str]:
    jobs = Job.fetch_many(accepted, connection=queue.connection)
    states = {name: job.get_status(refresh=False).value if job else "missing" for name, job in zip(accepted, jobs)}
    return [f"{name} is {state}" for name, state in states.items() if state not in ("finished", "failed")]


glomers.serve(enqueue, retry, repeat, schedule, depend, depend_in_bulk, requeue, unfinished)
