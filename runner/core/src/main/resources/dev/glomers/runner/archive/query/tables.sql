create table run (
    run integer primary key, folder text unique, stamp text, experiment text, run_id text, question text, engine text,
    harness text, git_commit text, git_dirty integer, seed integer, started text, ended text, duration_s real,
    cells integer, passed integer, failed integer, undecided integer, unfinished integer, met integer, missed integer,
    not_run integer, label text, note text);
-- Each parameter of any run becomes another column. The key is that of the run.
create table cell (
    point integer primary key, key integer, cell text, name text not null on conflict replace default '', status text,
    outcome text, grade text, missed text, seed integer, exit_code integer, started text, duration_s real, explanation text,
    warnings text, maelstrom_verdict text, fault_effects text, reused_from text, git_commit text$metrics);
create index cells_of_run on cell (key);
create table parameter (name text primary key, column_name text);
