// Enqueues jobs, and runs the Reaper. Faults spare this process.
import { Queue, Reaper, RedisStorage } from '@platformatic/job-queue';
import { Redis } from 'iovalkey';
import { serve } from './glomers.cjs';

const url = 'redis://redis';
const redis = new Redis(url);
const storage = new RedisStorage({ url });
const queue = new Queue({ storage });
await queue.start();
await new Reaper({ storage }).on('stalled', id => console.error(`The Reaper has requeued ${id}`)).start();

serve({
  enqueue: number => queue.enqueue(`job-${number}`, number),
  done: async () => (await redis.smembers('done')).map(Number),
});
