// Starts workflows, and lists those that have completed. Faults spare this process.
import { OpenWorkflow } from 'openworkflow';
import { BackendPostgres } from 'openworkflow/postgres';
import { serve } from './glomers.cjs';

const backend = await BackendPostgres.connect('postgres://postgres@db/postgres');
const client = new OpenWorkflow({ backend });

serve({
  async start(number) {
    await client.runWorkflow({ name: 'parent' }, number);
  },
  async completed() {
    const { data } = await backend.listWorkflowRuns({ workflowName: 'parent', status: 'completed', limit: 1000 });
    return data.map(run => run.output);
  },
});
