// Kills a process in the middle of a transaction. Exits with 0 if a part of that transaction is visible afterwards.
const { spawnSync } = require('node:child_process');
const { cpSync, mkdtempSync, rmSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { Database } = require('node-sqlite3-wasm');

const ROWS = 5000;
const COUNT = 'SELECT count(*) AS n FROM items WHERE changed';

if (process.argv[2]) {
  const db = new Database(process.argv[2]);
  db.exec(`CREATE TABLE items AS WITH RECURSIVE numbers(id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM numbers LIMIT ${ROWS})
           SELECT id, 0 AS changed, zeroblob(1000) AS notes FROM numbers`);
  // These 5 MB exceed the default cache, so SQLite writes some pages to the database before the commit.
  db.exec('BEGIN; UPDATE items SET changed = 1');
  process.kill(process.pid, 'SIGKILL');
} else {
  const directory = mkdtempSync(`${tmpdir()}/hot-journal-`);
  const [file, copy] = [`${directory}/test.db`, `${directory}/copy.db`];
  console.log('The writer has ended with', spawnSync(process.execPath, [__filename, file], { stdio: 'inherit' }).signal, 'before its COMMIT.');
  cpSync(file, copy);
  cpSync(`${file}-journal`, `${copy}-journal`);

  rmSync(`${file}.lock`, { recursive: true }); // Otherwise every statement fails with "database is locked".
  const changed = new Database(file).get(COUNT).n;
  console.log(`node-sqlite3-wasm: ${changed} of ${ROWS} rows are changed.`);

  // For comparison, Python's SQLite opens a copy of the same two files.
  const script = 'import sqlite3, sys; print(sqlite3.connect(sys.argv[1]).execute(sys.argv[2]).fetchone()[0], end="")';
  const control = spawnSync('python3', ['-c', script, copy, COUNT], { encoding: 'utf8' }).stdout;
  console.log(`Python's sqlite3:  ${control} of ${ROWS} rows are changed.`);
  rmSync(directory, { recursive: true });
  process.exit(changed > 0 && control === '0' ? 0 : 1);
}
