// Two clients call using() while one of three servers is down. Exits with 0 if both routines run at once, and neither
// signal is aborted. The arguments are the URLs of the servers, of which this program shuts down the last one.
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';
import { createRedlock, IoredisAdapter } from 'redlock-universal';

const urls = process.argv.slice(2);
const open = url => new Redis(url).on('error', () => {});

/** The first client works for 38 s, and the second one asks after 31 s. Returns whether they overlapped unnoticed. */
async function overlaps(key) {
  const start = Date.now();
  const say = text => console.log(`  ${((Date.now() - start) / 1000).toFixed(0).padStart(2)} s: ${text}`);
  const [first, second] = [1, 2].map(() =>
    createRedlock({ adapters: urls.map(url => new IoredisAdapter(open(url))), key, ttl: 30000, quorum: 2 }));
  let working;
  const work = first.using(async signal => {
    say('The first routine begins.');
    signal.onabort = () => say('The first signal is aborted.');
    working = signal;
    await sleep(38000);
    working = undefined;
  });
  await sleep(31000);
  const hasOverlapped = await second.using(async () => {
    say(`The second routine begins. The first one is ${working ? `running, with aborted = ${working.aborted}` : 'over'}.`);
    return working?.aborted === false;
  }).catch(() => say('The second client is refused.'));
  await work;
  return hasOverlapped;
}

console.log('With three servers:');
await overlaps('control');
console.log('With two of three servers:');
await new Redis(urls[2], { retryStrategy: null }).shutdown('NOSAVE').catch(() => {});
process.exit(await overlaps('resource') ? 0 : 1);
