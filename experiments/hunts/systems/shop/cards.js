// The shop's gift cards, as openapi.yaml describes them. They have a race, which docs/application.md finds and fixes.
const { Router } = require('express');
const { db } = require('./stores');

const cards = Router();
const isAmount = value => Number.isInteger(value) && value >= 1 && value <= 100;

async function findCard(id) {
  const { rows } = await db.query('SELECT id, balance FROM cards WHERE id::text = $1', [id]);
  return rows[0];
}

// Returns whether the card had enough money.
async function debit(card, amount) {
  if (card.balance < amount) return false;
  await db.query('UPDATE cards SET balance = balance - $2 WHERE id = $1', [card.id, amount]);
  return true;
}

cards.post('/', async (request, response) => {
  const { rows } = await db.query('INSERT INTO cards (balance) VALUES (100) RETURNING id, balance');
  response.status(201).json(rows[0]);
});

cards.get('/:id', async (request, response) => {
  const card = await findCard(request.params.id);
  if (!card) return response.status(404).json({ error: 'There is no such card.' });
  response.json(card);
});

cards.post('/:id/spend', async (request, response) => {
  const amount = request.body?.amount;
  if (!isAmount(amount)) return response.status(400).json({ error: 'The amount must be a whole number from 1 to 100.' });
  const card = await findCard(request.params.id);
  if (!card) return response.status(404).json({ error: 'There is no such card.' });
  if (!(await debit(card, amount))) return response.status(409).json({ error: 'The balance is too low.' });
  response.json({});
});

module.exports = cards;
