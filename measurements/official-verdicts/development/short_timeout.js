#!/usr/bin/env node
// Mistake: It resends an addition after a timeout that is shorter than the round trip.
//
// The peer cannot tell the second copy from a new addition, and counts both.
const TIMEOUT_MS = 150;
const timers = new Map();
let self;
let peers = [];
let lastId = 0;
let value = 0;

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }));

function replicate(peer, delta) {
  const body = { type: "replicate", delta, msg_id: ++lastId };
  send(peer, body);
  timers.set(body.msg_id, setInterval(() => send(peer, body), TIMEOUT_MS));
}

require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  switch (body.type) {
    case "init":
      self = body.node_id;
      peers = body.node_ids.filter((node) => node !== self);
      break;
    case "add":
      value += body.delta;
      for (const peer of peers) replicate(peer, body.delta);
      break;
    case "replicate":
      value += body.delta;
      break;
    case "replicate_ok":
      clearInterval(timers.get(body.in_reply_to));
      timers.delete(body.in_reply_to);
      return;
    case "read":
      reply.value = value;
  }
  send(src, reply);
});
