// Exits with 0 if a cleared database has its old content again after a clean close, whereas the control stays empty.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { JsonlDB } from '@alcalzone/jsonl-db';

async function clearAndReopen(file, dumpsFirst) {
  const db = new JsonlDB(file);
  await db.open();
  db.set('a', 1);
  if (dumpsFirst) await db.dump();
  db.clear();
  await db.close();

  const reopened = new JsonlDB(file);
  await reopened.open();
  const content = reopened.toJSON();
  await reopened.close();
  return content;
}

const directory = mkdtempSync(`${tmpdir()}/cleared-`);
const [dumped, control] = [await clearAndReopen(`${directory}/1.jsonl`, true), await clearAndReopen(`${directory}/2.jsonl`, false)];
rmSync(directory, { recursive: true });
console.log('set, dump, clear, close, open:', dumped);
console.log('set, clear, close, open:      ', control);
process.exit('a' in dumped && !('a' in control) ? 0 : 1);
