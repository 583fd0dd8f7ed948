// The file-backed server, as in the package's README.
import { DurableStreamTestServer } from '@durable-streams/server';

const [host, dataDir] = process.argv.slice(2);
await new DurableStreamTestServer({ host, port: 4437, dataDir }).start();
