// Calls the methods of one database. All settings are the defaults.
import { access } from 'node:fs/promises';
import { JsonlDB } from '@alcalzone/jsonl-db';
import { Failed, serve } from './glomers.cjs';

let current = new JsonlDB(process.argv[2]);
await current.open();

function db() {
  if (!current.isOpen) throw new Failed('the database is being reopened');
  return current;
}

/** Closes and opens the database, and describes each key whose value has changed. */
async function reopen() {
  const before = db().toJSON();
  await current.close();
  current = new JsonlDB(process.argv[2]);
  await current.open();
  const after = current.toJSON();
  return Object.keys({ ...before, ...after }).filter(key => before[key] !== after[key])
    .map(key => `${key} was ${before[key] ?? 'absent'}, and is ${after[key] ?? 'absent'}`);
}

/** Writes take no virtual time, so no other request can arrive during one. This waits for some file operations instead. */
async function clearDuringCompress(fileOperations) {
  const compression = db().compress();
  for (let count = 0; count < fileOperations; count++) await access('.');
  db().clear();
  await compression;
}

serve({
  set: (key, value) => void db().set(key, value),
  delete: key => db().delete(key),
  clear: () => db().clear(),
  compress: () => db().compress(),
  dump: () => db().dump(),
  clearDuringCompress,
  reopen,
});
