// Needs an empty Redis at REDIS_URL. Exits with 0 if a debounced job runs with its first data, and never with its last.
import { setTimeout as sleep } from 'node:timers/promises';
import { RedisBackend } from '@agendajs/redis-backend';
import { Agenda } from 'agenda';

const agenda = new Agenda({ backend: new RedisBackend({ connectionString: process.env.REDIS_URL }) });
const runs = { before: [], after: [] };
agenda.define('index', async ({ attrs: { data } }) => void runs[data.entity].push(data.change));

async function saveChanges(entity) {
  for (const change of [1, 2, 3]) {
    await agenda.create('index', { entity, change }).unique({ 'data.entity': entity }).debounce(2000).save();
    await sleep(300);
  }
}

await saveChanges('before'); // For comparison: no processor can lock this job between its saves.
await agenda.start();
await saveChanges('after');
await sleep(15000);

console.log('Changes 1, 2 and 3 were saved before start(). The job ran with', runs.before);
console.log('Changes 1, 2 and 3 were saved after start(). The job ran with', runs.after);
const [stored] = (await agenda.queryJobs({ name: 'index' })).jobs.filter(job => job.data.entity === 'after');
console.log(`Redis has change ${stored.data.change}, and its nextRunAt is ${stored.nextRunAt ?? null}.`);
process.exit(`${runs.before}` === '3' && `${runs.after}` === '1' ? 0 : 1);
