"""The study, with the storage that Optuna's FAQ recommends for workers that can be killed."""

import optuna
from optuna.storages import RDBStorage, RetryFailedTrialCallback


def open_study(url: str) -> optuna.Study:
    storage = RDBStorage(url, heartbeat_interval=2, grace_period=4, failed_trial_callback=RetryFailedTrialCallback())
    return optuna.create_study(study_name="study", storage=storage, sampler=optuna.samplers.RandomSampler(), load_if_exists=True)
