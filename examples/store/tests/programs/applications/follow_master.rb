# Prints where the Sentinel mode of redis-rb is, until it has moved.
require "redis"

$stdout.sync = true
sentinels = ARGV.map { |port| { host: "127.0.0.1", port: port.to_i, password: "secret" } }
client = Redis.new(url: "redis://mymaster", sentinels: sentinels, password: "secret")
place = nil
until place == "second"
  begin
    puts "at the #{place = client.get('place')}"
  rescue Redis::BaseError => error
    puts error
  end
  sleep 0.05
end
