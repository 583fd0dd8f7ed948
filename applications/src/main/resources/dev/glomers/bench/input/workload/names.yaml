# Names that have one owner each. Each answer of names shows all of them.
workload:
  keys: 5
  requests:
    register:
      value: $client
      send: {type: register, name: $key, owner: $value}
      reply: {type: register_ok}
    unregister:
      after: register
      value: $client
      send: {type: unregister, name: $key, owner: $value}
      reply: {type: unregister_ok}
    names:
      read-only: true
      send: {type: names}
      reply: {type: names_ok, names: {name: int}}
  check: {owner: {acquire: register, release: unregister, list: names}}
