// Two clients ask for a RedlockMutex while one of three servers is stopped. Exits with 0 if both get it.
// The arguments are the URLs of the servers, which must run on this machine. The timeouts are the defaults.
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';
import { RedlockMutex } from 'redis-semaphore';

const [first, second] = [1, 2].map(() => process.argv.slice(2).map(url => new Redis(url)));
await Promise.all([...first, ...second].map(redis => redis.ping()));
const pid = Number(/process_id:(\d+)/.exec(await first[2].info('server'))[1]);

/** The second client asks half a second before the server continues. Returns the number of holders. */
async function holders(key, stoppedMs) {
  const mutexes = [first, second].map(clients => new RedlockMutex(clients, key, { acquireAttemptsLimit: 1 }));
  process.kill(pid, 'SIGSTOP');
  const attempts = [mutexes[0].tryAcquire()];
  await sleep(stoppedMs - 500);
  attempts.push(mutexes[1].tryAcquire());
  await sleep(500);
  process.kill(pid, 'SIGCONT');
  await Promise.all(attempts);
  const count = mutexes.filter(mutex => mutex.isAcquired).length;
  console.log(`One server was stopped for ${stoppedMs / 1000} s. Holders of the mutex: ${count}`);
  await Promise.all(mutexes.map(mutex => mutex.release()));
  return count;
}

await holders('control', 2000);
process.exit(await holders('resource', 12000) > 1 ? 0 : 1);
