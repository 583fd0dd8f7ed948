#!/usr/bin/env ruby
# Mistake: It gives up on a peer after two timeouts of 50 ms, although partitions last longer.
require "json"
require "set"

ATTEMPTS = 2
TIMEOUT_SECONDS = 0.05
$stdout.sync = true
lock = Mutex.new
seen = Set.new
acknowledged = Set.new
peers = []

def transmit(src, dest, body)
  $stdout.write("#{JSON.generate(src: src, dest: dest, body: body)}\n")
end

$stdin.each_line do |line|
  src, node_id, body = JSON.parse(line).values_at("src", "dest", "body")
  reply = { type: "#{body["type"]}_ok", in_reply_to: body["msg_id"] }
  value = body["message"]
  lock.synchronize do
    case body["type"]
    when "init" then peers = body["node_ids"] - [node_id]
    when "read" then reply[:messages] = seen.to_a
    when "gossip" then seen << value
    when "gossip_ok" then acknowledged << [src, body["in_reply_to"]]
    when "broadcast"
      seen << value
      Thread.new do
        ATTEMPTS.times do
          lock.synchronize do
            peers.reject { |peer| acknowledged.include?([peer, value]) }
                 .each { |peer| transmit(node_id, peer, { type: "gossip", message: value, msg_id: value }) }
          end
          sleep TIMEOUT_SECONDS
        end
      end
    end
    transmit(node_id, src, reply) if body["msg_id"]
  end
end
