#!/usr/bin/env ruby
# Mistake: It holds its mutex while it waits for a peer's acknowledgement.
#
# Two nodes that broadcast at the same time wait for each other forever.
require "json"
require "set"

$stdout.sync = true
state_lock = Mutex.new
output_lock = Mutex.new
acknowledgements = Queue.new
seen = Set.new
peers = []

$stdin.each_line do |line|
  src, node_id, body = JSON.parse(line).values_at("src", "dest", "body")
  next acknowledgements << body if body["type"] == "gossip_ok"

  Thread.new do
    transmit = lambda do |dest, content|
      output_lock.synchronize { $stdout.write("#{JSON.generate(src: node_id, dest: dest, body: content)}\n") }
    end
    reply = { type: "#{body["type"]}_ok", in_reply_to: body["msg_id"] }
    state_lock.synchronize do
      case body["type"]
      when "init" then peers = body["node_ids"] - [node_id]
      when "read" then reply[:messages] = seen.to_a
      when "gossip" then seen << body["message"]
      when "broadcast"
        seen << body["message"]
        peers.each do |peer|
          transmit.call(peer, { type: "gossip", message: body["message"], msg_id: body["message"] })
          acknowledgements.pop
        end
      end
    end
    transmit.call(src, reply)
  end
end
