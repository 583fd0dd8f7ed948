// An application that both saves jobs and runs them. Its debounced job is the search index of Agenda's README.
import { RedisBackend } from '@agendajs/redis-backend';
import { Agenda } from 'agenda';
import { Redis } from 'ioredis';
import { serve } from './glomers.cjs';

const connectionString = 'redis://redis';
const redis = new Redis(connectionString);
const agenda = new Agenda({ backend: new RedisBackend({ connectionString }) });
agenda.define('index', ({ attrs: { data } }) => redis.hset('index', data.entity, data.change));
await agenda.start();

serve({
  async change(entity, change) {
    await agenda.create('index', { entity, change }).unique({ 'data.entity': entity }).debounce(2000).save();
  },
  indexed: async entity => JSON.parse(await redis.hget('index', entity)),
  async every(report) {
    await agenda.every('1 hour', `report-${report}`);
  },
  /** Returns the ids of a recurring job, if there are several. */
  async copies(report) {
    const { jobs } = await agenda.queryJobs({ name: `report-${report}` });
    return jobs.length > 1 ? jobs.map(job => job._id.slice(0, 8)) : [];
  },
});
