// All clients share one Redisson, as the requests of a web server would.
import { Redisson } from 'node-redisson';
import { Failed, serve } from './glomers.cjs';

// The default of 30 s would need very long tests.
const redisson = new Redisson({ redis: { options: { host: 'redis' } }, lockWatchdogTimeout: 600n });
await redisson.redis.ping();

serve({
  async acquire(client) {
    client.lock = redisson.getLock('resource');
    if (!await client.lock.tryLock(1000, true)) throw new Failed('taken');
  },
  release: client => client.lock.unlock(),
}, { connect: () => ({}) });
