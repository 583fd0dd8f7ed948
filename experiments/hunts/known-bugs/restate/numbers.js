// A virtual object of Restate that keeps each number as a key of its state.
const restate = require("@restatedev/restate-sdk");

const numbers = restate.object({
  name: "numbers",
  handlers: {
    add: async (context, number) => context.set(String(number), true),
    read: restate.handlers.object.shared(async (context) => (await context.stateKeys()).map(Number)),
  },
});

restate.serve({ services: [numbers], port: 9080 });
