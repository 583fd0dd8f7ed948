// Needs an empty PostgreSQL at DATABASE_URL. Exits with 0 if the handler of one message takes effect twice.
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { createTables, database, listen, store } from './inbox.mjs';

const db = new pg.Pool(database);
await createTables(db);
listen();

async function until(query) {
  while ((await db.query(query)).rowCount === 0) await sleep(50);
}

/** Another transaction makes the handler's first INSERT wait this long. Returns the rows that the message has caused. */
async function deliver(number, waitMs) {
  const other = await db.connect();
  await other.query('BEGIN; LOCK orders');
  await store(db, number);
  await until(`SELECT FROM pg_locks WHERE relation = 'orders'::regclass AND NOT granted`);
  await sleep(waitMs);
  await other.query('COMMIT');
  other.release();
  await until(`SELECT FROM inbox WHERE aggregate_id = '${number}' AND processed_at IS NOT NULL`);
  const count = async table => (await db.query(`SELECT FROM ${table} WHERE number = $1`, [number])).rowCount;
  const rows = { orders: await count('orders'), shipments: await count('shipments') };
  console.log(`The first INSERT waits for ${waitMs} ms:`, rows);
  return rows;
}

setTimeout(() => process.exit(1), 60000);
const [inTime, late] = [await deliver(1, 0), await deliver(2, 1500)];
process.exit(inTime.shipments === 1 && late.orders === 1 && late.shipments === 2 ? 0 : 1);
