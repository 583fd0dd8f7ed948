#!/usr/bin/env node
// Oddity: Its key in lin-kv is an array, and it compares and sets an object whose keys it has reversed.
//
// The service compares JSON values, so the order of an object's keys does not matter.
const KEY = ["counter", 1];
const pending = new Map();
let self;
let lastId = 0;

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
const callStore = (body) =>
  new Promise((resolve) => {
    pending.set(++lastId, resolve);
    send("lin-kv", { ...body, key: KEY, msg_id: lastId });
  });
const readCounts = async () => (await callStore({ type: "read" })).value ?? {};

async function add(client, delta) {
  for (;;) {
    const from = Object.fromEntries(Object.entries(await readCounts()).reverse());
    const to = { ...from, [client]: (from[client] ?? 0) + delta };
    if ((await callStore({ type: "cas", from, to, create_if_not_exists: true })).type === "cas_ok") return;
  }
}

require("readline").createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, dest, body } = JSON.parse(line);
  self = dest;
  if (src === "lin-kv") {
    pending.get(body.in_reply_to)(body);
    pending.delete(body.in_reply_to);
    return;
  }
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === "add") await add(src, body.delta);
  if (body.type === "read") reply.value = Object.values(await readCounts()).reduce((sum, count) => sum + count, 0);
  send(src, reply);
});
