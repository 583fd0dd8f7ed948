// Traces a real checkpoint up to its first sync of the database, and opens the files that a power failure can leave then.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { DuckDBInstance } from '@duckdb/node-api';

const PAGE = 4096;

/** Opens the database with the default settings, runs the statements, and closes it. */
async function run(file, sql) {
  const instance = await DuckDBInstance.create(file);
  const connection = await instance.connect();
  const rows = (await connection.runAndReadAll(sql)).getRowsJson();
  connection.closeSync();
  instance.closeSync();
  return rows;
}

if (process.argv[2]) { // This is the traced process.
  await run(process.argv[2], 'INSERT INTO items VALUES (2); CHECKPOINT');
  process.exit();
}

const directory = mkdtempSync(`${tmpdir()}/duckdb-`);
process.on('exit', () => rmSync(directory, { recursive: true }));
const file = `${directory}/shop.db`;
await run(file, 'CREATE TABLE items AS SELECT 1 AS id');
const before = readFileSync(file);

const strace = ['-fqq', '-s0', '-P', file, '--signal=none', '--trace=pwrite64,fsync,fdatasync', '--inject=fsync,fdatasync:signal=KILL'];
const trace = spawnSync('strace', [...strace, ...process.argv, file], { encoding: 'utf8' }).stderr;
console.log(trace.match(/(pwrite64|f\w*sync)\(.*/g).join('\n'));
const after = readFileSync(file), wal = readFileSync(`${file}.wal`);
const offset = Math.min(...[...trace.matchAll(/pwrite64\(.*, (\d+)\)/g)].map(match => Number(match[1])));
const torn = Buffer.from(before);
after.copy(torn, offset, offset, offset + PAGE);

const outcomes = {};
for (const [survived, content] of Object.entries({ none: before, all: after, one: torn })) {
  writeFileSync(`${directory}/${survived}.db`, content);
  writeFileSync(`${directory}/${survived}.db.wal`, wal);
  outcomes[survived] = await run(`${directory}/${survived}.db`, 'FROM items').then(String, error => error.message);
  console.log(`With ${survived} of the unsynced pages: ${outcomes[survived]}`);
}
process.exitCode = outcomes.none === '1,2' && outcomes.all === '1,2' && outcomes.one.includes('Corrupt database file') ? 0 : 1;
