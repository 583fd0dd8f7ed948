#!/usr/bin/env node
// Mistake: Nothing catches the timeout of a replication request, so a partition ends the process.
const TIMEOUT_MS = 300;
const registers = new Map();
const pending = new Map();
let self;
let peers = [];
let lastId = 0;

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
const call = (dest, body) =>
  new Promise((resolve, reject) => {
    pending.set(++lastId, resolve);
    send(dest, { ...body, msg_id: lastId });
    setTimeout(() => reject(new Error(`${dest} did not answer`)), TIMEOUT_MS);
  });

function apply(txn) {
  return txn.map(([kind, key, value]) => {
    if (kind === "w") registers.set(key, value);
    return [kind, key, registers.get(key) ?? null];
  });
}

require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  if (body.in_reply_to !== undefined) {
    pending.get(body.in_reply_to)(body);
    pending.delete(body.in_reply_to);
    return;
  }
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === "init") {
    self = body.node_id;
    peers = body.node_ids.filter((node) => node !== self);
  } else {
    reply.txn = apply(body.txn);
  }
  if (body.type === "txn") for (const peer of peers) call(peer, { type: "replicate", txn: body.txn });
  send(src, reply);
});
