// Exits with 0 if a clear() during a compress() is undone and the next write is lost, whereas the control is correct.
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { JsonlDB } from '@alcalzone/jsonl-db';

const OLD_KEYS = 20000;

/** Returns whether the database is correct after it has been reopened. */
async function clearAndReopen(file, moment) {
  const db = new JsonlDB(file);
  await db.open();
  for (let number = 0; number < OLD_KEYS; number++) db.set(`old-${number}`, 'x'.repeat(100));
  let isCompressed = false;
  const compression = db.compress().then(() => (isCompressed = true));
  const isWritingDump = () => statSync(`${file}.dump`, { throwIfNoEntry: false })?.size > 0;
  while (!isCompressed && !(moment === 'during' && isWritingDump())) await nextTurn();
  db.clear();
  db.set('new', 1);
  await compression;
  await db.close();

  const reopened = new JsonlDB(file);
  await reopened.open();
  const [hasNew, oldKeys] = [reopened.has('new'), [...reopened.keys()].filter(key => key !== 'new').length];
  await reopened.close();
  console.log(`clear and set ${moment} compress: ${oldKeys} cleared keys are back, and the new key is ${hasNew ? 'there' : 'lost'}.`);
  return hasNew && oldKeys === 0;
}

const directory = mkdtempSync(`${tmpdir()}/clear-`);
const [during, after] = [await clearAndReopen(`${directory}/1.jsonl`, 'during'), await clearAndReopen(`${directory}/2.jsonl`, 'after')];
rmSync(directory, { recursive: true });
process.exit(!during && after ? 0 : 1);
