// One process with a connection for each client. Small row groups and a small WAL make checkpoints and vacuums frequent.
import { setTimeout as sleep } from 'node:timers/promises';
import { DuckDBInstance } from '@duckdb/node-api';
import { Failed, serve } from './glomers.cjs';

const [directory, blockSize = 16384] = process.argv.slice(2);
const instance = await DuckDBInstance.create(':memory:', { autoinstall_known_extensions: 'false', checkpoint_threshold: '32KB' });
const setup = await instance.connect();
await setup.run(`
  ATTACH '${directory}/shop.db' (ROW_GROUP_SIZE 2048, BLOCK_SIZE ${blockSize});
  USE shop;
  BEGIN;
  CREATE TABLE IF NOT EXISTS items (id INTEGER PRIMARY KEY, code INTEGER);
  CREATE TABLE IF NOT EXISTS accounts AS SELECT unnest(['a', 'b', 'c', 'd']) AS name, 100 AS balance;
  COMMIT`);

const ALTERATIONS = {
  add: table => `ALTER TABLE ${table} ADD COLUMN IF NOT EXISTS extra INTEGER DEFAULT 7`,
  drop: table => `ALTER TABLE ${table} DROP COLUMN IF EXISTS extra`,
  retype: table => `ALTER TABLE ${table} ALTER extra TYPE BIGINT`,
  comment: table => `COMMENT ON TABLE ${table} IS 'tested'`,
};

async function connect() {
  const connection = await instance.connect();
  await connection.run('USE shop');
  return { query: async sql => (await connection.runAndReadAll(sql)).getRowsJson(), close: () => connection.closeSync() };
}

/** Returns the rows of each statement. Statements take no virtual time, so it sleeps to let transactions overlap. */
async function transaction(db, ...statements) {
  const results = [];
  await db.query('BEGIN');
  try {
    for (const statement of statements) {
      results.push(await db.query(statement));
      await sleep(2);
    }
  } catch (error) {
    await db.query('ROLLBACK');
    throw new Failed(error.message);
  }
  await db.query('COMMIT');
  return results;
}

/** Looks up the newest items through each index, and describes how that differs from a scan of the same snapshot. */
async function audit(db) {
  const ids = [0, ...await db.query('SELECT id FROM items WHERE id > 0 ORDER BY id DESC LIMIT 30')];
  const lookups = ['abs(id)', 'id', 'code'].map(key => `SELECT id FROM items WHERE ${key} IN (${ids}) ORDER BY id`);
  const [scanned, ...indexed] = (await transaction(db, ...lookups)).map(String);
  return indexed.filter(found => found !== scanned).map(found => `a scan finds [${scanned}], but an index [${found}]`);
}

serve({
  add: (db, id) => transaction(db, `INSERT INTO items (id, code) VALUES (${id}, ${id})`),
  transfer: (db, { from, to, amount }) => transaction(db,
    `UPDATE accounts SET balance = balance - ${amount} WHERE name = '${from}'`,
    `UPDATE accounts SET balance = balance + ${amount} WHERE name = '${to}'`),
  // Items with negative ids only fill row groups.
  load: (db, batch, rows) => transaction(db, `INSERT INTO items (id, code) SELECT -10000 * (${batch} + 1) - range, -1 FROM range(${rows})`),
  prune: db => transaction(db, 'DELETE FROM items WHERE id < 0'),
  checkpoint: db => db.query('CHECKPOINT'),
  index: (db, action) => transaction(db, action === 'create' ? 'CREATE INDEX IF NOT EXISTS codes ON items (code)' : 'DROP INDEX IF EXISTS codes'),
  alter: (db, table, action) => transaction(db, ALTERATIONS[action](table)),
  items: async db => (await db.query('SELECT id FROM items WHERE id >= 0')).flat(),
  balances: async db => Object.fromEntries(await db.query('SELECT name, balance FROM accounts')),
  audit,
}, { connect });
