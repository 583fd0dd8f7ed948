// A lock changes hands within one Redisson while its watchdog fires. Exits with 0 if another Redisson then gets the lock
// that the new holder has not released.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redisson } from 'node-redisson';

// This proxy makes each round trip take 400 ms, so that timers can hit the window.
const server = new URL(process.env.REDIS_URL);
const proxy = createServer(client => {
  const upstream = connect(server.port, server.hostname);
  client.on('data', bytes => setTimeout(() => upstream.write(bytes), 400));
  upstream.pipe(client);
}).listen(0, '127.0.0.1');
await once(proxy, 'listening');
const options = { host: '127.0.0.1', port: proxy.address().port };
const [ours, theirs] = [1, 2].map(() => new Redisson({ redis: { options }, lockWatchdogTimeout: 6000n }));

/** The watchdog fires 2 s after the first lock() has returned. */
async function isStolen(name, handoverMs) {
  const [first, second] = [ours.getLock(name), ours.getLock(name)];
  await first.lock();
  await sleep(handoverMs);
  await Promise.all([first.unlock(), second.lock()]);
  await sleep(8000);
  const hasGot = await theirs.getLock(name).tryLock(0, true);
  console.log(`Handover after ${handoverMs} ms. While the second holder works, a third ${hasGot ? 'GETS the lock' : 'is refused'}.`);
  return hasGot;
}

await isStolen('control', 500);
process.exit(await isStolen('resource', 1800) ? 0 : 1);
