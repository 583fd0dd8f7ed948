#!/usr/bin/env node
// Mistake: It parses each chunk of stdin as one message, and skips the chunks that do not parse.
//
// That survives a lone line break, but loses messages that arrive together.
const seen = new Set();
let peers = [];

function handle({ src, dest: self, body }) {
  const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === "init") peers = body.node_ids.filter((node) => node !== self);
  if (body.type === "read") reply.messages = [...seen];
  if (body.message !== undefined) seen.add(body.message);
  if (body.type === "broadcast") for (const peer of peers) send(peer, { type: "gossip", message: body.message });
  if (body.msg_id !== undefined) send(src, reply);
}

process.stdin.on("data", (chunk) => {
  try {
    handle(JSON.parse(chunk));
  } catch (error) {
    console.error("skipping", JSON.stringify(chunk.toString()), error.message);
  }
});
