#!/usr/bin/env node
// Mistake: It logs to stdout.
//
// Maelstrom ignores all that a node writes after a line that is not JSON.
const seen = new Set();
let neighbors = [];

require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest: self, body } = JSON.parse(line);
  const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === "topology") neighbors = body.topology[self];
  if (body.type === "read") reply.messages = [...seen];
  if (body.type === "broadcast" && !seen.has(body.message)) {
    console.log("new message", body.message);
    seen.add(body.message);
    for (const neighbor of neighbors) send(neighbor, { type: "broadcast", message: body.message });
  }
  if (body.msg_id !== undefined) send(src, reply);
});
