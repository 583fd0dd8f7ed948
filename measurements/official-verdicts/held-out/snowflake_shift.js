#!/usr/bin/env node
// Mistake: It packs a Snowflake ID with 32-bit shifts, which keep ten bits of the time, so IDs recur every 1024 ms.
const readline = require("readline");

const EPOCH = 1672531200000;
let worker = 0;
let last = 0;
let sequence = 0;

function nextId() {
  const now = Math.max(last, Date.now() - EPOCH);
  sequence = now === last ? sequence + 1 : 0;
  last = now;
  return (now << 22) | (worker << 12) | sequence;
}

readline.createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === "init") worker = body.node_ids.indexOf(body.node_id);
  else reply.id = nextId();
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
