- signature: "crashed in store: TypeError at index.js:1317, saying: Cannot read properties of undefined reading #"
  why: https://github.com/apache/pouchdb/issues/4518
  since: 2026-12-30
