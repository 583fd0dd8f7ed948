// Publishes the events of the orders that the application has left unsent.
const { setTimeout: sleep } = require('timers/promises');
const { db, cache } = require('./stores');

async function publishUnsentOrders() {
  const { rows } = await db.query('SELECT id FROM orders WHERE NOT sent');
  if (rows.length > 0) {
    const ids = rows.map(row => row.id);
    await cache.sadd('events', ids);
    await db.query('UPDATE orders SET sent = true WHERE id = ANY($1)', [ids]);
  }
}

async function main() {
  for (;;) {
    await publishUnsentOrders().catch(error => console.error(error.message));
    await sleep(500);
  }
}

main();
