# docs/hunt.md debugs this node.
question: Are the ids unique?
workload: unique-ids
node: ./ids
options: {node-count: 1, rate: 50, time-limit: 3}
