// The only source that includes Synod, and with it the stand-alone Asio.
#include "counter.hpp"

#include <utility>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>

#include <synod/node.hpp>

namespace counter {
namespace {

struct Total {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;

  // Wraps around, because an overflow would be undefined.
  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& summand) {
    value += static_cast<std::uint64_t>(summand);
    return static_cast<Outcome>(value);
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(value);
  }

  std::uint64_t value = 0;
};

synod::NodeOptions alone_at(const std::string& address) {
  return {.id = synod::NodeId(1),
          .cluster = "counter",
          .members = {{.id = synod::NodeId(1), .address = address}},
          .found_alone = true,
          // An empty directory begins a new count. A service calls async_found() at its set-up.
          .found = synod::Found::kAutomatically};
}

}  // namespace

struct Counter::Parts {
  Parts(const std::string& address, const std::string& directory)
      : node(pool, alone_at(address), synod::tcp(address), synod::journal(directory)) {}

  asio::thread_pool pool{1};
  synod::Node<Total> node;
};

Counter::Counter(const std::string& address, const std::string& directory)
    : parts_(std::make_unique<Parts>(address, directory)) {}

Counter::~Counter() {
  parts_->node.async_shut_down(asio::use_future).wait();
  parts_->pool.join();
}

absl::Status Counter::start() { return parts_->node.async_start(asio::use_future).get(); }

void Counter::add(std::int64_t summand, Done done) {
  parts_->node.async_append(summand, std::move(done));
}

}  // namespace counter
