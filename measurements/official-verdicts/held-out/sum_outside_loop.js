#!/usr/bin/env node
// Mistake: After a failed compare-and-set it reads the counter again, but keeps the sum that it computed from the first read.
const readline = require("readline");

let self;
let nextId = 0;
const waiting = new Map();

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));

const kv = (body) =>
  new Promise((resolve) => {
    waiting.set(++nextId, resolve);
    send("seq-kv", { ...body, msg_id: nextId });
  });

const current = async () => (await kv({ type: "read", key: "counter" })).value ?? 0;

const handlers = {
  async init({ node_id }) {
    self = node_id;
  },
  async add({ delta }) {
    if (delta === 0) return;
    let from = await current();
    const to = from + delta;
    while ((await kv({ type: "cas", key: "counter", from, to, create_if_not_exists: true })).type !== "cas_ok") {
      from = await current();
    }
  },
  async read() {
    // A write of something new brings this node's view of seq-kv up to date.
    await kv({ type: "write", key: `sync-${self}`, value: nextId });
    return { value: await current() };
  },
};

readline.createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, body } = JSON.parse(line);
  if ("in_reply_to" in body) {
    waiting.get(body.in_reply_to)(body);
    waiting.delete(body.in_reply_to);
    return;
  }
  const result = await handlers[body.type](body);
  send(src, { ...result, type: `${body.type}_ok`, in_reply_to: body.msg_id });
});
