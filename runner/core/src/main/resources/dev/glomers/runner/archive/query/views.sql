drop view if exists cells;
drop view if exists runs;
-- SQLite keeps the order of cross joins: it scans the cells once, and finds their runs by the keys.
create view cells as select run.experiment, run.run_id, run.started as run_started, run.engine, run.harness,
    run.git_commit, cell.cell, cell.name, cell.status, cell.grade, cell.missed$parameters$metrics, cell.seed,
    cell.exit_code, cell.started, cell.duration_s, cell.explanation, cell.warnings, cell.maelstrom_verdict
    from cell cross join run on run.run = cell.key;
create view runs as select experiment, run_id, folder, question, engine, harness, git_commit, git_dirty, seed, started,
    ended, duration_s, cells, met, missed, not_run from run;
