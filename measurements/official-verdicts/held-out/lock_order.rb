#!/usr/bin/env ruby
# Mistake: Its threads lock keys in the order in which a transaction names them, so two transactions can deadlock.
require 'json'

class Node
  def initialize
    @guard = Mutex.new
    @locks = Hash.new { |hash, key| hash[key] = Mutex.new }
    @calls = {}
    @next_id = 0
  end

  def run
    $stdin.each_line do |line|
      src, body = JSON.parse(line).values_at('src', 'body')
      if body.key?('in_reply_to')
        @guard.synchronize { @calls.delete(body['in_reply_to']) } << body
      elsif body['type'] == 'init'
        @name = body['node_id']
        transmit(src, type: 'init_ok', in_reply_to: body['msg_id'])
      else
        Thread.new { transmit(src, type: 'txn_ok', in_reply_to: body['msg_id'], txn: transact(body['txn'])) }
      end
    end
  end

  private

  def transmit(dest, body)
    @guard.synchronize do
      puts JSON.generate(src: @name, dest: dest, body: body)
      $stdout.flush
    end
  end

  def kv(body)
    answer = Queue.new
    id = @guard.synchronize { (@next_id += 1).tap { |number| @calls[number] = answer } }
    transmit('lin-kv', body.merge(msg_id: id))
    answer.pop
  end

  # Two-phase locking: a key stays locked from its first use to the end of the transaction.
  def transact(operations)
    held = []
    operations.map do |function, key, value|
      lock = @guard.synchronize { @locks[key] }
      held << lock.lock unless lock.owned?
      next [function, key, kv(type: 'read', key: key)['value']] if function == 'r'

      kv(type: 'write', key: key, value: value)
      [function, key, value]
    end
  ensure
    held.each(&:unlock)
  end
end

Node.new.run
