// The connections to PostgreSQL and Redis, which the application and the worker both need.
const { Pool } = require('pg');
const Redis = require('ioredis');

const db = new Pool({ connectionString: process.env.DATABASE_URL, connectionTimeoutMillis: 2000 });
db.on('error', error => console.error('db:', error.message));
// A connection that breaks while it is in use also rejects its query, and the error is handled there.
db.on('connect', connection => connection.on('error', () => {}));

const cache = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: 1, autoResendUnfulfilledCommands: false });
cache.on('error', error => console.error('cache:', error.message));

module.exports = { db, cache };
