// Starts a disposable HTTP server on loopback, for the reproductions without Glomers.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { setTimeout } from 'node:timers/promises';

const ADDRESS = '127.0.0.1';
const START_TIMEOUT_MS = 600_000;

async function freePort() {
  const listener = createServer().listen(0, ADDRESS);
  await once(listener, 'listening');
  const { port } = listener.address();
  await once(listener.close(), 'close');
  return port;
}

/**
 * Runs `./start.sh DIRECTORY ADDRESS PORT`, and calls `use(url, directory)` once the server responds. The script also finds
 * the address in HTTP_HOST and HTTP_PORT.
 */
export async function withServer(use) {
  const directory = await mkdtemp(`${tmpdir()}/find-`);
  const port = await freePort();
  const url = `http://${ADDRESS}:${port}`;
  const server = spawn('./start.sh', [directory, ADDRESS, port], { env: { ...process.env, HTTP_HOST: ADDRESS, HTTP_PORT: port } });
  const exit = once(server, 'exit');
  let log = '';
  for (const stream of [server.stdout, server.stderr]) stream.on('data', text => (log += text));
  try {
    const deadline = Date.now() + START_TIMEOUT_MS;
    while (!(await fetch(url, { method: 'HEAD', redirect: 'manual' }).catch(() => null))) {
      if (server.exitCode !== null || server.signalCode || Date.now() > deadline) throw new Error(`The server has not started:\n${log}`);
      await setTimeout(500);
    }
    await use(url, directory);
  } finally {
    server.kill('SIGKILL');
    await exit;
    await rm(directory, { recursive: true });
  }
}

/** Returns a function that sends a request with JSON, and that throws unless the server acknowledges it. */
export function client(url, headers) {
  return async (method, path, body) => {
    const response = await fetch(url + path, { method, headers: { 'content-type': 'application/json', ...headers }, body: JSON.stringify(body) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return JSON.parse(text || 'null');
  };
}

const ORDERS = {
  'A then B': (a, b) => a().then(b),
  'B then A': (a, b) => b().then(a),
  together: (a, b) => Promise.all([a(), b()]),
};

/**
 * Calls `round(name, both)` repeatedly. A round creates a resource with that name, passes two requests to `both`, and returns
 * what it then reads. The exit code is 0 only if the two requests together have ended as no serial order has.
 */
export async function compareOrders(rounds, round) {
  const outcomes = {};
  let names = 0;
  for (const [order, both] of Object.entries(ORDERS)) {
    const counts = (outcomes[order] = {});
    for (let i = 0; i < rounds; i++) {
      try {
        const outcome = await round(`name${names++}`, both);
        counts[outcome] = (counts[outcome] ?? 0) + 1;
      } catch (error) {
        if (order !== 'together') throw error;
        console.log(`This round does not count: ${error.message}`);
      }
    }
    console.log(`${order}: ${JSON.stringify(counts)}`);
  }
  const serial = { ...outcomes['A then B'], ...outcomes['B then A'] };
  process.exitCode = Object.keys(outcomes.together).some(outcome => !(outcome in serial)) ? 0 : 1;
}
