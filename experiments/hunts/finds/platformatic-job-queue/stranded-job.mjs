// Needs an empty Redis at REDIS_URL. Exits with 0 if an accepted job never runs, although a worker and a Reaper do.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Reaper, RedisStorage } from '@platformatic/job-queue';

const options = () => ({ storage: new RedisStorage({ url: process.env.REDIS_URL }), visibilityTimeout: 2000 });

/** Starts a process whose jobs never end. It sends a message when it has started, and one for each job. */
async function startDoomedWorker() {
  const worker = fork(import.meta.filename, ['worker']);
  await once(worker, 'message');
  await sleep(500);
  return worker;
}

async function crash(worker) {
  worker.kill('SIGKILL');
  await once(worker, 'exit');
}

if (process.argv[2] === 'worker') {
  process.on('disconnect', () => process.exit());
  const queue = new Queue(options());
  queue.execute(() => new Promise(() => process.send('running')));
  await queue.start();
  process.send('started');
} else {
  const producer = new Queue(options());
  await producer.start();
  const reaperOptions = options();
  await reaperOptions.storage.connect();
  const reaper = new Reaper(reaperOptions);
  await reaper.start();

  // This worker crashes just after the dequeue. SIGSTOP only makes that moment easy to hit.
  let worker = await startDoomedWorker();
  worker.kill('SIGSTOP');
  console.log('enqueue(early):', await producer.enqueue('early', {}));
  await crash(worker);

  // For comparison, this one crashes in its handler.
  worker = await startDoomedWorker();
  const running = once(worker, 'message');
  console.log('enqueue(late):', await producer.enqueue('late', {}));
  await running;
  await crash(worker);

  const healthy = new Queue(options());
  healthy.execute(async () => 'done');
  await healthy.start();
  await sleep(10000);
  await reaper.stop();
  await reaper.start(); // A Reaper scans the processing lists when it starts.
  await sleep(10000);

  const [early, late] = await Promise.all(['early', 'late'].map(async id => (await producer.getStatus(id)).state));
  console.log(`After ten visibility timeouts, late is ${late}, and early is ${early}.`);
  console.log('enqueue(early) again:', await producer.enqueue('early', {}));
  process.exit(early === 'queued' && late === 'completed' ? 0 : 1);
}
