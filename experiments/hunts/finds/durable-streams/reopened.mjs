// Closes a stream during five appends. Exits with 0 if the stream is open again afterwards, whereas the control stays closed.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { DurableStreamTestServer } from '@durable-streams/server';

const STREAMS = 20;
const text = { 'Content-Type': 'text/plain' };

/** Returns how many streams accept an append after their closure has been acknowledged. */
async function countReopened(options) {
  const server = new DurableStreamTestServer({ host: '127.0.0.1', port: 0, ...options });
  const base = await server.start();
  let reopened = 0;
  for (let number = 0; number < STREAMS; number++) {
    const url = `${base}/stream-${number}`;
    const append = body => fetch(url, { method: 'POST', headers: text, body });
    await fetch(url, { method: 'PUT', headers: text });
    const appends = Array.from({ length: 5 }, () => append('during'));
    await Promise.race(appends);
    const close = await fetch(url, { method: 'POST', headers: { 'Stream-Closed': 'true' } });
    await Promise.all(appends);
    if (close.ok && close.headers.get('Stream-Closed') === 'true' && (await append('after')).ok) reopened++;
  }
  await server.stop();
  return reopened;
}

const dataDir = mkdtempSync(`${tmpdir()}/reopened-`);
const [inFiles, inMemory] = [await countReopened({ dataDir }), await countReopened({})];
rmSync(dataDir, { recursive: true });
console.log(`File-backed: ${inFiles} of ${STREAMS} closed streams have accepted a later append.`);
console.log(`In memory:   ${inMemory} of ${STREAMS} closed streams have accepted a later append.`);
process.exit(inFiles > 0 && inMemory === 0 ? 0 : 1);
