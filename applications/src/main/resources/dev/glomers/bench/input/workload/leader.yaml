# Each node says who leads, and in which term. No term has two leaders.
workload:
  requests:
    leader:
      at-end: also
      read-only: true
      send: {type: leader}
      reply: {type: leader_ok, leader: text, term: int}
  check: leader
