// Three clients ask for a RedlockSemaphore of 2 on three healthy servers. Exits with 0 if all three get it.
// The arguments are the URLs of the servers.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import Redis from 'ioredis';
import { RedlockSemaphore } from 'redis-semaphore';

const servers = process.argv.slice(2).map(url => new URL(url));

/** A connection to the server, on which each request takes this long. */
async function link(server, delayMs) {
  const proxy = createServer(client => {
    const upstream = connect(server.port, server.hostname);
    client.on('data', bytes => setTimeout(() => upstream.write(bytes), delayMs));
    upstream.pipe(client);
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  const redis = new Redis(proxy.address().port, '127.0.0.1');
  await redis.ping();
  return redis;
}

/** For each client, `far` has the index of the server that is 300 ms away. Returns the number of holders. */
async function holders(key, far) {
  const semaphores = await Promise.all(far.map(async index => {
    const links = await Promise.all(servers.map((server, i) => link(server, i === index ? 300 : 0)));
    // This loads the library's script into the servers, as any earlier use would.
    const warmUp = new RedlockSemaphore(links, `${key}-warm-up`, 3);
    await warmUp.acquire();
    await warmUp.release();
    return new RedlockSemaphore(links, key, 2, { acquireAttemptsLimit: 1 });
  }));
  await Promise.all(semaphores.map(semaphore => semaphore.tryAcquire()));
  return semaphores.filter(semaphore => semaphore.isAcquired).length;
}

console.log(`All clients are far from the same server: ${await holders('control', [0, 0, 0])} hold the semaphore of 2.`);
const count = await holders('resource', [0, 1, 2]);
console.log(`Each client is far from another server: ${count} hold the semaphore of 2.`);
process.exit(count > 2 ? 0 : 1);
