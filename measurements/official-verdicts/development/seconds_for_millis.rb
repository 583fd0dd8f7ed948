#!/usr/bin/env ruby
# Mistake: It passes milliseconds to a sleep that takes seconds, and so never gossips during a test.
require "json"

GOSSIP_INTERVAL_MS = 200
$stdout.sync = true
lock = Mutex.new
seen = []

$stdin.each_line do |line|
  src, node_id, body = JSON.parse(line).values_at("src", "dest", "body")
  transmit = ->(dest, content) { puts JSON.generate(src: node_id, dest: dest, body: content) }
  reply = { type: "#{body["type"]}_ok", in_reply_to: body["msg_id"] }
  lock.synchronize do
    case body["type"]
    when "broadcast" then seen |= [body["message"]]
    when "gossip" then seen |= body["messages"]
    when "read" then reply[:messages] = seen
    when "topology"
      Thread.new do
        loop do
          sleep GOSSIP_INTERVAL_MS
          lock.synchronize { body["topology"][node_id].each { |peer| transmit.call(peer, { type: "gossip", messages: seen }) } }
        end
      end
    end
    transmit.call(src, reply) if body["msg_id"]
  end
end
