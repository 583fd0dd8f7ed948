"""Enqueues and runs trials. The value of a trial is its parameter."""

import time

import glomers
import optuna
from optuna.trial import TrialState
from optuna_study import open_study

study = open_study("postgresql+psycopg2://postgres@db/postgres")


def objective(trial: optuna.Trial) -> float:
    x = trial.suggest_float("x", 0, 1e6)
    time.sleep(0.05)
    return float(x)


def enqueue(number: int) -> None:
    study.enqueue_trial({"x": number}, user_attrs={"enqueued": True})


def optimize() -> None:
    study.optimize(objective, n_trials=1)


def finish() -> list[int]:
    """Runs all waiting trials, and returns the values of the enqueued ones."""
    optimize()  # Before each trial, Optuna enqueues those of killed workers again.
    while study.get_trials(states=[TrialState.WAITING]):
        optimize()
    trials = study.get_trials(deepcopy=False)
    print("Not complete:", [(trial.number, trial.state.name, trial.system_attrs) for trial in trials if trial.value is None])
    return [int(trial.value) for trial in trials if trial.state == TrialState.COMPLETE and trial.user_attrs]


glomers.serve(enqueue, optimize, finish)
