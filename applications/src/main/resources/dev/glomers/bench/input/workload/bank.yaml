# Transfers between accounts. All money together stays the same.
workload:
  setup:
    send: {type: open, balances: {a: 20, b: 20, c: 20, d: 20, e: 20}}
    reply: {type: open_ok}
  requests:
    transfer:
      value: {from: $a|b|c|d|e, to: $a|b|c|d|e, amount: $1..5}
      send: {type: transfer, from: $value.from, to: $value.to, amount: $value.amount}
      reply: {type: transfer_ok}
    read:
      at-end: also
      read-only: true
      send: {type: read}
      reply: {type: read_ok, balances: {account: int}}
  check: {bank: {accounts: "a,b,c,d,e", total: 100}}
