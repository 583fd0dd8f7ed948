// Each client has its own lock object. The settings are those of the README.
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';
import { createRedlock, IoredisAdapter } from 'redlock-universal';
import { Failed, serve } from './glomers.cjs';

const servers = ['redis-a', 'redis-b', 'redis-c'].map(host => new Redis({ host }));
await Promise.all(servers.map(server => server.ping()));
const adapters = servers.map(server => new IoredisAdapter(server));
const connect = () => ({ lock: createRedlock({ adapters, key: 'resource', ttl: 30000, quorum: 2 }) });

serve({
  // Returns once the routine of using() has begun. The routine lasts until the release.
  acquire: client => new Promise((entered, refused) => {
    client.using = client.lock.using(signal => new Promise(leave => {
      Object.assign(client, { signal, leave });
      entered();
    })).catch(error => refused(new Failed(error.message)));
  }),
  // Stops as soon as the library says that the lock is lost.
  work: (client, seconds) => sleep(seconds * 1000, 'finished', { signal: client.signal }).catch(() => 'aborted'),
  release(client) {
    client.leave();
    return client.using;
  },
}, { connect });
