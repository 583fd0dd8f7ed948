#!/usr/bin/env node
// One program for challenges 1 and 2. The handler of challenge 2 has a misspelled field.
const state = {ids: []};
const handlers = {
  init: () => ({}),
  echo: body => ({echo: body.echo}),
  generate: () => ({id: state.isd.push(0)}),
};

require('readline').createInterface({input: process.stdin}).on('line', line => {
  const {src, dest, body} = JSON.parse(line);
  const reply = {...handlers[body.type](body), type: body.type + '_ok', in_reply_to: body.msg_id};
  console.log(JSON.stringify({src: dest, dest: src, body: reply}));
});
