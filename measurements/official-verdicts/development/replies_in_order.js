#!/usr/bin/env node
// Mistake: It gives each reply to the oldest waiting request and ignores in_reply_to, though it asks two services.
let me, nextId = 0;
const waiting = [];
const send = (dest, body) => console.log(JSON.stringify({src: me, dest, body}));
const ask = (service, body) => new Promise(resolve => { waiting.push(Object.assign(resolve, {id: nextId + 1})); send(service, {...body, msg_id: ++nextId}); });
const logOf = async key => (await ask('lin-kv', {type: 'read', key})).value ?? [];
const handlers = {
  async init(b) { me = b.node_id; },
  async send({key, msg}) {
    for (;;) {
      const from = await logOf(key);
      const answer = await ask('lin-kv', {type: 'cas', key, from, to: [...from, msg], create_if_not_exists: true});
      if (answer.type !== 'error') return {offset: from.length};
    }
  },
  async poll({offsets}) {
    const msgs = {};
    for (const key in offsets) msgs[key] = (await logOf(key)).map((v, i) => [i, v]).slice(offsets[key]);
    return {msgs};
  },
  async commit_offsets({offsets}) { for (const key in offsets) await ask('seq-kv', {type: 'write', key, value: [offsets[key]]}); },
  async list_committed_offsets({keys}) {
    const offsets = {};
    for (const key of keys) offsets[key] = (await ask('seq-kv', {type: 'read', key})).value?.[0];
    return {offsets};
  },
};
require('readline').createInterface({input: process.stdin}).on('line', async line => {
  const {src, body} = JSON.parse(line);
  if (body.in_reply_to && waiting[0].id !== body.in_reply_to) console.error("OVERTAKEN");
  if (body.in_reply_to) return waiting.shift()(body);
  send(src, {...await handlers[body.type](body), type: body.type + '_ok', in_reply_to: body.msg_id});
});
