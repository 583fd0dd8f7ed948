#!/usr/bin/env node
// Oddity: It gathers a key's sends for 10 ms, appends them to lin-kv in one compare-and-set, and returns at most 20 messages a key.
const readline = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");

const PAGE = 20;
const calls = new Map();
const batches = new Map();
let self;
let nextId = 0;

function send(dest, body) {
  process.stdout.write(JSON.stringify({ src: self, dest, body }) + "\n");
}

function kv(body) {
  return new Promise((resolve) => {
    calls.set(++nextId, resolve);
    send("lin-kv", { ...body, msg_id: nextId });
  });
}

const get = async (key) => (await kv({ type: "read", key })).value;

// Returns the value that was replaced.
async function update(key, initial, change) {
  for (;;) {
    const from = (await get(key)) ?? initial;
    const answer = await kv({ type: "cas", key, from, to: change(from), create_if_not_exists: true });
    if (answer.type === "cas_ok") return from;
    await sleep(Math.random() * 10);
  }
}

async function drain(key, queue) {
  while (queue.length > 0) {
    await sleep(10);
    const batch = queue.splice(0);
    const before = await update(`log/${key}`, [], (log) => [...log, ...batch.map(({ msg }) => msg)]);
    batch.forEach(({ resolve }, index) => resolve({ offset: before.length + index }));
  }
  batches.delete(key);
}

async function collect(keys, find) {
  const pairs = await Promise.all(keys.map(async (key) => [key, await find(key)]));
  return Object.fromEntries(pairs.filter(([, value]) => value !== undefined));
}

const handlers = {
  init({ node_id }) {
    self = node_id;
  },
  send: ({ key, msg }) =>
    new Promise((resolve) => {
      if (batches.has(key)) {
        batches.get(key).push({ msg, resolve });
      } else {
        batches.set(key, [{ msg, resolve }]);
        drain(key, batches.get(key));
      }
    }),
  poll: async ({ offsets }) => ({
    msgs: await collect(Object.keys(offsets), async (key) => {
      const log = (await get(`log/${key}`)) ?? [];
      const page = log.map((msg, offset) => [offset, msg]).filter(([offset]) => offset >= offsets[key]);
      return page.length > 0 ? page.slice(0, PAGE) : undefined;
    }),
  }),
  async commit_offsets({ offsets }) {
    await Promise.all(Object.entries(offsets).map(([key, offset]) => update(`done/${key}`, -1, (old) => Math.max(old, offset))));
  },
  list_committed_offsets: async ({ keys }) => ({ offsets: await collect(keys, (key) => get(`done/${key}`)) }),
};

readline.createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, body } = JSON.parse(line);
  if ("in_reply_to" in body) {
    calls.get(body.in_reply_to)?.(body);
    calls.delete(body.in_reply_to);
  } else if (Object.hasOwn(handlers, body.type)) {
    send(src, { ...(await handlers[body.type](body)), type: `${body.type}_ok`, in_reply_to: body.msg_id });
  } else {
    send(src, { type: "error", code: 10, in_reply_to: body.msg_id });
  }
});
