// One instance of an application. Its connections have the defaults of ioredis, as in the README.
import Redis from 'ioredis';
import { RedlockMutex, RedlockSemaphore } from 'redis-semaphore';
import { Failed, serve } from './glomers.cjs';

const servers = ['redis-a', 'redis-b', 'redis-c'].map(host => new Redis({ host }));
await Promise.all(servers.map(server => server.ping()));

// The timeout is a fifth of the default, so that short faults outlast it. A lost lock would crash this process.
const options = { lockTimeout: 2000, acquireAttemptsLimit: 1 };

serve({
  async acquire(client, kind) {
    client.lock = kind === 'mutex'
      ? new RedlockMutex(servers, 'resource', options)
      : new RedlockSemaphore(servers, 'resource', 2, options);
    if (!await client.lock.tryAcquire()) throw new Failed('taken');
  },
  release: client => client.lock.release(),
}, { connect: () => ({}) });
