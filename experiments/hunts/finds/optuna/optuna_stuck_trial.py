"""Kills one worker while it begins a trial, and for comparison one in the middle of its trial.

Exits with 0 only if the first trial stays RUNNING, whereas the second one fails and is retried.
"""

import multiprocessing
import os
import signal
import sys
import time
import warnings

import optuna
from optuna_study import open_study

URL = os.environ["DATABASE_URL"].replace("postgres:", "postgresql+psycopg2:")


def die(*_: object) -> None:
    os.kill(os.getpid(), signal.SIGKILL)


def killed_at_the_beginning() -> None:
    study = open_study(URL)
    study.enqueue_trial({"x": 1})
    study.sampler.before_trial = die  # Optuna calls this hook of samplers just before the objective.
    study.optimize(lambda trial: 0, n_trials=1)


def killed_in_the_middle() -> None:
    def objective(trial: optuna.Trial) -> None:
        time.sleep(5)
        die()

    study = open_study(URL)
    study.enqueue_trial({"x": 2})
    study.optimize(objective, n_trials=1)


warnings.simplefilter("ignore", optuna.exceptions.ExperimentalWarning)
optuna.logging.set_verbosity(optuna.logging.WARNING)
for work in killed_at_the_beginning, killed_in_the_middle:
    worker = multiprocessing.get_context("fork").Process(target=work)
    worker.start()
    worker.join()
    assert worker.exitcode == -signal.SIGKILL
time.sleep(12)  # three grace periods

survivor = open_study(URL)
survivor.optimize(lambda trial: trial.suggest_float("x", 0, 10), n_trials=5)
first, second = ([trial.state.name for trial in survivor.trials if trial.system_attrs.get("fixed_params") == {"x": x}] for x in (1, 2))
print("Killed at the beginning:", *first)
print("Killed in the middle:", *second)
sys.exit(0 if first == ["RUNNING"] and second == ["FAIL", "COMPLETE"] else 1)
