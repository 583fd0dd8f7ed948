// Each job takes 20 ms, and then adds its number to a set. That is idempotent, as the queue demands.
import { setTimeout } from 'node:timers/promises';
import { Queue, RedisStorage } from '@platformatic/job-queue';
import { Redis } from 'iovalkey';

const url = 'redis://redis';
const redis = new Redis(url);
const queue = new Queue({ storage: new RedisStorage({ url }) });
queue.execute(async job => {
  await setTimeout(20);
  return redis.sadd('done', job.payload);
});
await queue.start();
