# At the level SERIALIZABLE, a transaction must not see what others commit while it runs. The database is in memory, so the
# promise does not cover crashes.
question: Does a serializable transaction of H2 read a consistent state?

workload:
  requests:
    transfer:
      value: {from: $0..3, to: $0..3, amount: $1..5}
      http: POST /transfer/$value.from/$value.to/$value.amount
      refused: 409
    read: {read-only: true, at-end: also, http: GET /balances, reply: any, refused: 409}
  check: {bank: {total: 400, negative-balances: true}}
node:
  build: javac -J-XX:TieredStopAtLevel=1 -proc:none -d classes H2Bank.java
  command: [sh, ../../servers/jvm/java.sh, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, H2Bank]
options: {node-count: 1, concurrency: 5, rate: 20, time-limit: 10, nemesis: pause, nemesis-interval: 4}
