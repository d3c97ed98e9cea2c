# Sidekiq through Sentinel, with jobs for now and for later. Its worker loads this file too.
require "sidekiq"
require "sidekiq/api"

ports = (ENV["PORTS"] ||= ARGV.join(" ")).split
ports.reverse! if Sidekiq.server?
Sidekiq.redis = { url: "redis://mymaster", sentinels: ports.map { |port| { host: "127.0.0.1", port: port.to_i } } }

class Note
  include Sidekiq::Worker

  def perform(number)
    raise "job #{number} fails" if number.negative?

    Sidekiq.redis { |redis| redis.rpush("ran", number) }
  end
end

unless Sidekiq.server?
  worker = spawn("/usr/bin/sidekiq", "--require", File.expand_path(__FILE__))
  100.times { |number| Note.perform_async(number) }
  (100...110).each { |number| Note.perform_in(1, number) }
  Note.perform_in(3600, 110)
  Note.set(retry: 0).perform_async(-1)
  ran = -> { Sidekiq.redis { |redis| redis.lrange("ran", 0, -1) }.map(&:to_i).sort }
  sleep 0.1 until ran.call.size >= 110 && Sidekiq::DeadSet.new.size == 1 && Sidekiq::ProcessSet.new.size == 1
  Process.kill("TERM", worker)
  Process.wait(worker)
  raise "these have run: #{ran.call}" unless ran.call == (0...110).to_a

  stats = Sidekiq::Stats.new
  counts = [stats.processed, stats.failed, stats.scheduled_size, stats.enqueued]
  raise "Sidekiq counts #{counts}" unless counts == [111, 1, 1, 0]

  puts "all is well"
end
