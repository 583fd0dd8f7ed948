"""A worker with the scheduler, and the function of its jobs."""

import time

import rq
from redis import Redis  # type: ignore[import]


def work(failures: int, duration_ms: int) -> None:
    """Counts its runs, of which the first ones fail."""
    job = rq.get_current_job()
    time.sleep(duration_ms / 1000)
    if job.connection.hincrby("runs", job.id) <= failures:
        raise RuntimeError("this run was meant to fail")


if __name__ == "__main__":
    # Shorter intervals than the defaults let a test reach the recovery of abandoned jobs.
    worker = rq.Worker(["default"], connection=Redis("redis"), maintenance_interval=20, worker_ttl=45)
    worker.work(with_scheduler=True)
