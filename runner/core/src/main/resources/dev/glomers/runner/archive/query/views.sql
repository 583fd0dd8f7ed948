-- `glomers help` prints the comment directly above each view.
-- SQLite keeps the order of cross joins: it scans the tests once, and finds their runs by the keys.
drop view if exists cells;
drop view if exists runs;
drop view if exists faults;
-- A row for each planned test of each run.
--
-- - `experiment`, `run_id`, `run_started`, `run_label`, `engine` and `harness` describe the run, as in the table `runs`.
-- - `git_commit` is the commit of the test's node, or null if that node is in no repository. For example nodes and
--   services, it is the commit of the experiment's file.
-- - `cell` is the id of the test, and `name` is the name of its case.
-- - `outcome` is `passed`, `failed`, `undecided` or `unfinished`. Ask this column whether a test has passed.
-- - `status` says how the test ended, and `maelstrom_verdict` is Maelstrom's own verdict, if Maelstrom ran the test.
-- - `grade` says only whether the test has `met` or `missed` its expectations so far. It is `disturbed` if a busy machine
--   can explain a miss, and `none` without expectations. The column `missed` lists the expectations that were not met.
-- - Each parameter has a column, in lower case and with underscores, such as `node_count`. If the name is taken, it
--   gets a prefix, as in `param_seed`. A time is a number in the unit of its option, so `latency = 100` equals `latency = '100ms'`.
--   An argument of a node keeps its unit, and is compared by its length, as in `flush_interval < '1s'`.
-- - Each metric has a column, such as `stable_latency_max`. It is null if the test did not measure the metric.
-- - `seed`, `exit_code`, `started`, `duration_s`, `explanation` and `warnings` are the same as in `cells.csv`, but
--   texts are cut off after 2,000 characters.
-- - `reused_from` names the run in which an unchanged test took place. To count each test once, ask that it is null.
create view cells as select run.experiment, run.run_id, run.started as run_started, run.engine, run.harness,
    cell.git_commit, cell.cell, cell.name, cell.outcome, cell.status, cell.grade, cell.missed$parameters$metrics,
    cell.seed, cell.exit_code, cell.started, cell.duration_s, cell.explanation, cell.warnings, cell.maelstrom_verdict, cell.reused_from,
    run.label as run_label
    from cell cross join run on run.run = cell.key;
-- A row for each run.
--
-- - `experiment`, `run_id`, `folder` and `question` identify the run, and `seed` is its seed.
-- - `engine` is `docker`, `local`, `imported`, or `embedded` for the simulator. `harness` has the version, such as
--   `maelstrom 0.2.4`.
-- - `git_commit` is the commit of the run's nodes, or null if they have several. `git_dirty` is 1 if there were
--   uncommitted changes, and otherwise 0.
-- - `started` and `ended` are ISO 8601 times in UTC, which SQLite's date functions accept. `ended` is null if the run
--   was interrupted. `duration_s` is in seconds.
-- - `cells` counts all tests. `passed`, `failed`, `undecided` and `unfinished` count the tests with these outcomes.
-- - `met` counts the passed tests that have expectations, `missed` the tests with that grade, and `not_run` those that
--   did not run.
-- - `label` and `note` are your own words for the run, or null. `glomers report` sets them.
create view runs as select experiment, run_id, folder, question, engine, harness, git_commit, git_dirty, seed, started,
    ended, duration_s, cells, passed, failed, undecided, unfinished, met, missed, not_run, label, note from run;

-- A row for each kind of fault that struck in each test.
--
-- - `experiment`, `run_id` and `cell` identify the test, so you can write `cells natural join faults`.
-- - `fault` is the name of the fault. It struck `times` times, and was in force for `duration_ms` in total.
-- - `messages_hit` counts the messages that it dropped, delayed or duplicated, and `requests_hit` the requests that met a
--   node that it had paused or killed. They are null if they do not apply, or were not counted.
create view faults as select run.experiment, run.run_id, cell.cell, effect.value ->> 'fault' as fault,
    effect.value ->> 'times' as times, effect.value ->> 'durationMs' as duration_ms,
    effect.value ->> 'messages' as messages_hit, effect.value ->> 'requests' as requests_hit
    from cell cross join run on run.run = cell.key cross join json_each(cell.fault_effects) as effect;
