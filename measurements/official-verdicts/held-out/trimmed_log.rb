#!/usr/bin/env ruby
# Mistake: It drops committed messages to save memory, but still takes the length of the log for the next offset.
require 'json'

$stdout.sync = true
logs = Hash.new { |hash, key| hash[key] = [] }
committed = {}

$stdin.each_line do |line|
  request = JSON.parse(line)
  body = request['body']
  reply = { type: "#{body['type']}_ok", in_reply_to: body['msg_id'] }
  case body['type']
  when 'send'
    log = logs[body['key']]
    reply[:offset] = log.length
    log << [log.length, body['msg']]
  when 'poll'
    reply[:msgs] = body['offsets'].to_h { |key, from| [key, logs[key].select { |offset, _| offset >= from }] }
  when 'commit_offsets'
    body['offsets'].each do |key, done|
      committed[key] = [committed.fetch(key, 0), done].max
      logs[key].reject! { |offset, _| offset < done }
    end
  when 'list_committed_offsets'
    reply[:offsets] = committed.slice(*body['keys'])
  end
  puts JSON.generate(src: request['dest'], dest: request['src'], body: reply)
end
