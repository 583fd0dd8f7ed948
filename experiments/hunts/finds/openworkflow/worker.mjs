// A parent waits for its child, which has one step of 50 ms. All settings are the defaults.
import { setTimeout } from 'node:timers/promises';
import { OpenWorkflow } from 'openworkflow';
import { BackendPostgres } from 'openworkflow/postgres';

const backend = await BackendPostgres.connect('postgres://postgres@db/postgres', { runMigrations: false });
const client = new OpenWorkflow({ backend });
client.defineWorkflow({ name: 'child' }, ({ input, step }) => step.run({ name: 'work' }, () => setTimeout(50, input)));
client.defineWorkflow({ name: 'parent' }, ({ input, step }) => step.runWorkflow({ name: 'child' }, input));
await client.newWorker().start();
