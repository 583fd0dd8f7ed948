// Needs an empty PostgreSQL at DATABASE_URL. Exits with 0 if a parent sleeps on although its child has completed.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { OpenWorkflow } from 'openworkflow';
import { BackendPostgres } from 'openworkflow/postgres';
import postgres from 'postgres';

const isDoomed = process.argv[2] === 'doomed';
const backend = await BackendPostgres.connect(process.env.DATABASE_URL, { runMigrations: !isDoomed });
const client = new OpenWorkflow({ backend });
client.defineWorkflow({ name: 'parent' }, ({ input, step }) => step.runWorkflow({ name: 'child' }, input));
client.defineWorkflow({ name: 'child' }, async ({ input }) => {
  if (isDoomed) { // Wait until the main program lets this child return.
    process.send(input);
    await once(process, 'message');
  }
});

if (isDoomed) {
  process.on('disconnect', () => process.exit());
  await client.newWorker().start();
} else {
  const sql = postgres(process.env.DATABASE_URL, { transform: postgres.toCamel });
  const runs = sql('openworkflow.workflow_runs');

  async function startDoomedRun(name) {
    const worker = fork(process.argv[1], ['doomed']);
    await client.runWorkflow({ name: 'parent' }, name);
    await once(worker, 'message');
    return worker;
  }

  async function crash(worker) {
    worker.kill('SIGKILL');
    await once(worker, 'exit');
  }

  // This worker crashes after it has sent the UPDATE that completes the child. The row lock only makes that moment easy to hit.
  const worker = await startDoomedRun('after');
  await sql.begin(async transaction => {
    await transaction`SELECT FROM ${runs} WHERE workflow_name = 'child' FOR UPDATE`;
    worker.send('return');
    while ((await sql`SELECT 1 FROM pg_locks WHERE NOT granted`).length === 0) await sleep(50);
    await crash(worker);
  });

  // For comparison, this one crashes while the child runs.
  await crash(await startDoomedRun('during'));

  await client.newWorker().start();
  await sleep(65000); // two leases
  const rows = await sql`SELECT input, workflow_name, status, available_at FROM ${runs} ORDER BY created_at`;
  for (const { input, workflowName, status, availableAt } of rows) {
    const wait = availableAt ? `, and due in ${Math.round((availableAt - Date.now()) / 86400000)} days` : '';
    console.log(`Crash ${input} the child: the ${workflowName} is ${status}${wait}.`);
  }
  process.exit(`${rows.map(row => row.status)}` === 'running,completed,completed,completed' ? 0 : 1);
}
