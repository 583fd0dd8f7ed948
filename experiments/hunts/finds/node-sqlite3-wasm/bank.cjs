// Keeps three accounts. Each row has 3 kB of notes, so that a transfer changes two pages of the table.
const { rmSync } = require('node:fs');
const { Database } = require('node-sqlite3-wasm');
const { serve } = require('./glomers.cjs');

const file = process.argv[2];
// A killed process leaves its lock behind, and the package never removes it. No other process uses this database.
rmSync(`${file}.lock`, { recursive: true, force: true });
const db = new Database(file);
db.exec('PRAGMA synchronous = EXTRA'); // With the default, a power failure may undo the last commit.
db.exec(`CREATE TABLE IF NOT EXISTS accounts AS
         SELECT column1 AS name, 100 AS balance, zeroblob(3000) AS notes FROM (VALUES ('a'), ('b'), ('c'))`);

serve({
  transfer({ from, to, amount }) {
    db.exec('BEGIN');
    db.run('UPDATE accounts SET balance = balance - ? WHERE name = ?', [amount, from]);
    db.run('UPDATE accounts SET balance = balance + ? WHERE name = ?', [amount, to]);
    db.exec('COMMIT');
  },
  read: () => Object.fromEntries(db.all('SELECT name, balance FROM accounts').map(row => [row.name, row.balance])),
});
