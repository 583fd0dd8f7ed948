// The inbox that all programs here share. Only its timeout differs from the defaults, so that tests can be short.
import { randomUUID } from 'node:crypto';
import library from 'pg-transactional-outbox';

const { DatabaseSetup, getDisabledLogger, initializeMessageStorage, initializePollingMessageListener } = library;
const config = {
  outboxOrInbox: 'inbox',
  dbListenerConfig: { connectionString: process.env.DATABASE_URL ?? 'postgres://postgres@db/postgres' },
  settings: {
    dbSchema: 'public',
    dbTable: 'inbox',
    nextMessagesFunctionName: 'next_messages',
    enableMaxAttemptsProtection: true,
    enablePoisonousMessageProtection: true,
    messageProcessingTimeoutInMs: 1000,
  },
};
export const database = config.dbListenerConfig;

export async function createTables(db) {
  const names = { outboxOrInbox: 'inbox', schema: 'public', table: 'inbox', nextMessagesName: 'next_messages' };
  await db.query(DatabaseSetup.dropAndCreateTable(names) + DatabaseSetup.createPollingFunction(names));
  await db.query('CREATE TABLE orders (number int); CREATE TABLE shipments (number int)');
}

export function store(db, number) {
  const message = { id: randomUUID(), aggregateType: 'order', aggregateId: `${number}`, messageType: 'placed' };
  return initializeMessageStorage(config, getDisabledLogger())({ ...message, segment: `${number}`, payload: { number } }, db);
}

/** The handler writes two rows, both through the client of the library's transaction. */
export function listen() {
  async function handle({ payload }, client) {
    await client.query('INSERT INTO orders VALUES ($1)', [payload.number]);
    await client.query('INSERT INTO shipments VALUES ($1)', [payload.number]);
  }
  initializePollingMessageListener(config, { handle }, getDisabledLogger());
}
