// Kills a process while its checkpoint overwrites the first block, and opens the database again. Only DuckDB writes to its files.
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { DuckDBInstance } from '@duckdb/node-api';

const FIRST_BLOCK = 12288;
const MAX_ATTEMPTS = 60;
// The metadata of a wide table fills more pages of the block, which makes the window longer.
const COLUMNS = Array.from({ length: 200 }, (_, i) => `0 AS column${i}`);

// The write takes only microseconds. This library starts a timer for SIGKILL just before it, and passes the call on unchanged.
const KILL_TIMER = `
#include <signal.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

ssize_t pwrite(int fd, const void *data, size_t size, off_t offset) {
    if (offset == ${FIRST_BLOCK}) {
        timer_t timer;
        timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGKILL}, &timer);
        timer_settime(timer, 0, &(struct itimerspec){.it_value.tv_nsec = 1000 * atol(getenv("DELAY_US"))}, NULL);
    }
    return syscall(SYS_pwrite64, fd, data, size, offset);
}`;

/** Opens the database with the default settings, runs the statements, and closes it. */
async function run(file, sql) {
  const instance = await DuckDBInstance.create(file);
  const connection = await instance.connect();
  const rows = (await connection.runAndReadAll(sql)).getRowsJson();
  connection.closeSync();
  instance.closeSync();
  return rows;
}

if (process.argv[2]) { // This is the process that is killed.
  await run(process.argv[2], 'INSERT INTO items (id) VALUES (2); CHECKPOINT');
  process.exit();
}

const directory = mkdtempSync(`${tmpdir()}/duckdb-`);
process.on('exit', () => rmSync(directory, { recursive: true }));
const original = `${directory}/shop.db`, library = `${directory}/timer.so`;
execFileSync('cc', ['-shared', '-fPIC', '-Wl,-z,now', '-o', library, '-xc', '-', '-lrt'], { input: KILL_TIMER });
await run(original, `CREATE TABLE items AS SELECT 1 AS id, ${COLUMNS}`);
const checksum = file => readFileSync(file).readBigUInt64LE(FIRST_BLOCK);

/** Kills a checkpoint in a copy of the database. Returns whether its write has begun, and the rows or the error afterwards. */
async function killAfter(delayUs) {
  const file = `${mkdtempSync(`${directory}/copy-`)}/shop.db`;
  copyFileSync(original, file);
  const env = { ...process.env, LD_PRELOAD: library, DELAY_US: delayUs };
  const { signal } = spawnSync(process.execPath, [process.argv[1], file], { env, stdio: 'inherit' });
  if (signal !== 'SIGKILL') throw new Error('The checkpoint has not overwritten the first block.');
  const hasBegun = checksum(file) !== checksum(original);
  const outcome = await run(file, 'SELECT id FROM items').then(String, error => error.message);
  console.log(`SIGKILL after ${delayUs} us: ${outcome}`);
  return { hasBegun, outcome };
}

const controls = [await killAfter(1), await killAfter(2000)]; // These come before the write, and after it.
let delayUs = 30, isCorrupt = false;
for (let attempt = 0; attempt < MAX_ATTEMPTS && !isCorrupt; attempt++) {
  const { hasBegun, outcome } = await killAfter(delayUs);
  isCorrupt = outcome.includes('Corrupt database file');
  delayUs = Math.ceil(delayUs * (hasBegun ? 0.6 : 1.5));
}
process.exitCode = isCorrupt && controls.some(({ outcome }) => outcome === '1,2') ? 0 : 1;
