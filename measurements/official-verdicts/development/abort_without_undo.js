#!/usr/bin/env node
// Mistake: It aborts a transaction when lin-kv reports a conflict, but leaves its earlier writes there.
const pending = new Map();
let self;
let lastId = 0;

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
const callStore = (body) =>
  new Promise((resolve) => {
    pending.set(++lastId, resolve);
    send("lin-kv", { ...body, msg_id: lastId });
  });

async function transact(operations) {
  const txn = [];
  for (const [kind, key, value] of operations) {
    const current = (await callStore({ type: "read", key })).value ?? null;
    if (kind === "w") {
      const answer = await callStore({ type: "cas", key, from: current, to: value, create_if_not_exists: true });
      if (answer.type === "error") return { type: "error", code: 30, text: "conflict" };
    }
    txn.push([kind, key, kind === "w" ? value : current]);
  }
  return { type: "txn_ok", txn };
}

require("readline").createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, dest, body } = JSON.parse(line);
  self = dest;
  if (src === "lin-kv") {
    pending.get(body.in_reply_to)(body);
    pending.delete(body.in_reply_to);
    return;
  }
  const reply = body.type === "txn" ? await transact(body.txn) : { type: "init_ok" };
  send(src, { ...reply, in_reply_to: body.msg_id });
});
