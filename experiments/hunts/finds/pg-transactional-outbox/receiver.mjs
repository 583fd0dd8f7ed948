// Stores messages in the inbox, and reads what their handlers have written. Faults spare this process.
import pg from 'pg';
import { serve } from './glomers.cjs';
import { createTables, database, store } from './inbox.mjs';

const db = new pg.Pool(database);
await createTables(db);
console.log('created the tables');

serve({
  receive: number => store(db, number),
  rows: async table => (await db.query(`SELECT number FROM ${table}`)).rows.map(row => row.number),
});
