// A stateless application that counts its stock in PostgreSQL.
const express = require('express');
const { Pool } = require('pg');

const pool = new Pool({ host: 'db', user: 'postgres', max: 4, connectionTimeoutMillis: 900, query_timeout: 900 });
pool.on('error', error => console.error('An idle connection failed:', error.message));

// Express 4 does not catch the errors of asynchronous handlers.
const respondWith = handler => (request, response, next) => handler(request).then(body => response.json(body), next);

const app = express().use(express.json());

app.get('/health', respondWith(async () => {
  await pool.query('SELECT 1');
  return {};
}));

app.get('/stock', respondWith(async () => {
  const { rows } = await pool.query('SELECT coalesce(sum(amount), 0)::int AS value FROM deliveries');
  return rows[0];
}));

app.post('/stock', respondWith(async request => {
  await pool.query('INSERT INTO deliveries VALUES ($1)', [request.body.delta]);
  return {};
}));

app.listen(8080);
