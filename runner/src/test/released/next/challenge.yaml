challenge: 3b
node: broadcast
