// Needs an empty Redis at REDIS_URL. Exits with 0 if two concurrent calls of every() create two jobs.
import { setTimeout as sleep } from 'node:timers/promises';
import { RedisBackend } from '@agendajs/redis-backend';
import { Agenda } from 'agenda';

const runs = { sequential: 0, concurrent: 0 };
const instances = [1, 2].map(() => new Agenda({ backend: new RedisBackend({ connectionString: process.env.REDIS_URL }) }));
for (const agenda of instances) {
  Object.keys(runs).forEach(name => agenda.define(name, async () => void runs[name]++));
  await agenda.ready;
}

for (const agenda of instances) await agenda.every('1 hour', 'sequential');
await Promise.all(instances.map(agenda => agenda.every('1 hour', 'concurrent')));
await instances[0].every('1 hour', 'concurrent'); // A later call does not remove the copy.
await instances[0].start();
await sleep(7000);

for (const name in runs) {
  const { jobs } = await instances[0].queryJobs({ name });
  console.log(`After ${name} calls:`, { jobs: jobs.length, runs: runs[name] });
}
process.exit(runs.sequential === 1 && runs.concurrent === 2 ? 0 : 1);
