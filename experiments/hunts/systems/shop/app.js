// A shop. This file has six typical bugs, and the variable FIXED lists those whose fixes are turned on, such as "stock price".
const { randomUUID } = require('crypto');
const { setTimeout: sleep } = require('timers/promises');
const express = require('express');
const cards = require('./cards');
const { db, cache } = require('./stores');

const fixed = bug => (process.env.FIXED ?? '').split(' ').includes(bug);
const app = express().use(express.json());
app.use('/cards', cards);

async function transaction(body) {
  const connection = await db.connect();
  try {
    await connection.query('BEGIN');
    await body(connection);
    await connection.query('COMMIT');
    connection.release();
  } catch (error) {
    connection.release(true);
    throw error;
  }
}

async function withRetries(action) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await action();
    } catch (error) {
      if (attempt === 3) throw error;
      await sleep(100);
    }
  }
}

// stock: Two transactions can read the same number. The fix locks the row.
app.post('/stock', async (request, response) => {
  await transaction(async connection => {
    const { rows } = await connection.query(`SELECT n FROM stock${fixed('stock') ? ' FOR UPDATE' : ''}`);
    await connection.query('UPDATE stock SET n = $1', [rows[0].n + request.body.delta]);
  });
  response.json({});
});

// price: A slow reader can put an old price into the cache after a writer has deleted the entry. With the fix, a reader
// takes a lease first, and fills the cache only if no writer has deleted the lease.
const REPLACE_IF_EQUAL = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2]) end";

app.get('/price', async (request, response) => {
  const cached = await cache.get('price');
  if (cached !== null && !cached.startsWith('lease:')) return response.json({ value: JSON.parse(cached) });

  const lease = `lease:${randomUUID()}`;
  if (fixed('price')) await cache.set('price', lease, 'PX', 1000, 'NX');
  const value = (await db.query('SELECT cents FROM price')).rows[0].cents;
  if (fixed('price')) await cache.eval(REPLACE_IF_EQUAL, 1, 'price', lease, JSON.stringify(value));
  else await cache.set('price', JSON.stringify(value));
  response.json({ value });
});

app.put('/price', async (request, response) => {
  await db.query('UPDATE price SET cents = $1', [request.body.value]);
  await cache.del('price');
  response.json({});
});

// payments: Each attempt has a new idempotency key, so a retry charges again. The fix derives the key from the order.
app.post('/payments', async (request, response) => {
  const order = request.body.id;
  await withRetries(async () => {
    const key = fixed('payments') ? `order-${order}` : randomUUID();
    const reply = await fetch(`${process.env.PAYMENTS_URL}/charges`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': key },
      body: JSON.stringify({ order }),
      signal: AbortSignal.timeout(1000),
    });
    await reply.text();
    if (!reply.ok) throw new Error(`The payment provider responded with ${reply.status}.`);
  });
  response.json({});
});

// ledger: If the connection breaks after the commit, the retry inserts the row again. The fix gives the row a unique key.
app.post('/ledger', async (request, response) => {
  const key = fixed('ledger') ? `order-${request.body.id}` : null;
  await withRetries(() => db.query('INSERT INTO ledger VALUES ($1, $2) ON CONFLICT DO NOTHING', [request.body.id, key]));
  response.json({});
});

// points: The lock expires after a second, even if its holder is only paused. With the fix, the database checks that the
// number has not changed since it was read.
const DELETE_IF_EQUAL = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end";

app.post('/points', async (request, response) => {
  const holder = randomUUID();
  if (!(await cache.set('lock', holder, 'PX', 1000, 'NX'))) return response.status(409).json({});
  try {
    const before = (await db.query('SELECT n FROM points')).rows[0].n;
    const after = before + request.body.delta;
    const { rowCount } = fixed('points')
      ? await db.query('UPDATE points SET n = $1 WHERE n = $2', [after, before])
      : await db.query('UPDATE points SET n = $1', [after]);
    response.status(rowCount > 0 ? 200 : 409).json({});
  } finally {
    await cache.eval(DELETE_IF_EQUAL, 1, 'lock', holder).catch(error => console.error('unlock:', error.message));
  }
});

// events: A crash between the two writes leaves an order without its event. With the fix, the table is an outbox, and
// the worker publishes the event.
app.post('/orders', async (request, response) => {
  await db.query('INSERT INTO orders VALUES ($1, $2)', [request.body.id, !fixed('events')]);
  if (!fixed('events')) await cache.sadd('events', request.body.id);
  response.json({});
});

app.use((error, request, response, next) => {
  console.error(request.method, request.url, error.message);
  response.status(500).json({ error: error.message });
});

app.listen(8080);
