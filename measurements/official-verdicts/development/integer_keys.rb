#!/usr/bin/env ruby
# Mistake: It looks up integer keys in a hash that has been through JSON, where all keys are strings.
#
# Each transaction loads the registers from lin-kv, and so sees none of the earlier writes.
require "json"

$stdout.sync = true
$backlog = []
$calls = 0

def transmit(dest, body)
  puts JSON.generate(src: $node_id, dest: dest, body: body)
end

def call_store(body)
  transmit("lin-kv", body.merge(key: "registers", msg_id: $calls += 1))
  loop do
    message = JSON.parse($stdin.gets)
    return message["body"] if message["src"] == "lin-kv"

    $backlog << message
  end
end

def transact(operations)
  loop do
    before = call_store(type: "read").fetch("value", {})
    registers = before.dup
    completed = operations.map do |kind, key, value|
      registers[key] = value if kind == "w"
      [kind, key, registers[key]]
    end
    return completed if call_store(type: "cas", from: before, to: registers, create_if_not_exists: true)["type"] == "cas_ok"
  end
end

loop do
  src, $node_id, body = ($backlog.shift || JSON.parse($stdin.gets)).values_at("src", "dest", "body")
  reply = { type: "#{body["type"]}_ok", in_reply_to: body["msg_id"] }
  reply[:txn] = transact(body["txn"]) if body["type"] == "txn"
  transmit(src, reply)
end
