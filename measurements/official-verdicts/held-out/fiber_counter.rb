#!/usr/bin/env ruby
# Oddity: Each request runs in a fiber, and each node raises a key of its own in seq-kv, which reads add up after a fresh write.
require 'json'

class Counter
  def initialize
    @fibers = {}
    @next_id = 0
  end

  def receive(message)
    body = message[:body]
    return @fibers.delete(body[:in_reply_to])&.resume(body) if body.key?(:in_reply_to)

    Fiber.new { transmit(message[:src], answer(body).merge(in_reply_to: body[:msg_id])) }.resume
  end

  private

  def answer(body)
    case body
    in { type: 'init', node_id:, node_ids: }
      @name = node_id
      @names = node_ids
      { type: 'init_ok' }
    in { type: 'add', delta: }
      add(delta) unless delta.zero?
      { type: 'add_ok' }
    in { type: 'read' }
      # A write of something new cannot be ordered into the past, so the reads after it are recent.
      kv(type: 'write', key: "fence-#{@name}", value: @next_id)
      { type: 'read_ok', value: @names.sum { |name| share(name) } }
    else
      { type: 'error', code: 10 }
    end
  end

  def add(delta)
    loop do
      old = share(@name)
      break if kv(type: 'cas', key: @name, from: old, to: old + delta, create_if_not_exists: true)[:type] == 'cas_ok'
    end
  end

  def share(name) = kv(type: 'read', key: name).fetch(:value, 0)

  def kv(body)
    @fibers[@next_id += 1] = Fiber.current
    transmit('seq-kv', body.merge(msg_id: @next_id))
    Fiber.yield
  end

  def transmit(dest, body)
    $stdout.write("#{JSON.generate(src: @name, dest: dest, body: body)}\n")
    $stdout.flush
  end
end

counter = Counter.new
$stdin.each_line { |line| counter.receive(JSON.parse(line, symbolize_names: true)) }
