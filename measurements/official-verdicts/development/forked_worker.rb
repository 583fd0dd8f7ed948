#!/usr/bin/env ruby
# Oddity: A forked child answers the requests, which the parent copies to it through a pipe. Its offsets are sparse.
require "json"

def serve(requests)
  logs = Hash.new { |hash, key| hash[key] = [] }
  committed = {}
  requests.each_line do |line|
    src, node_id, body = JSON.parse(line).values_at("src", "dest", "body")
    reply = { type: "#{body["type"]}_ok", in_reply_to: body["msg_id"] }
    case body["type"]
    when "send"
      reply[:offset] = 100 + 7 * logs[body["key"]].size
      logs[body["key"]] << [reply[:offset], body["msg"]]
    when "poll"
      reply[:msgs] = body["offsets"].to_h { |key, start| [key, logs[key].select { |offset, _| offset >= start }] }
    when "commit_offsets" then committed.merge!(body["offsets"]) { |_, old, new| [old, new].max }
    when "list_committed_offsets" then reply[:offsets] = committed.slice(*body["keys"])
    end
    puts JSON.generate(src: node_id, dest: src, body: reply)
  end
end

$stdout.sync = true
reader, writer = IO.pipe
fork do
  writer.close
  serve(reader)
end
reader.close
$stdin.each_line { |line| writer.write(line) }
