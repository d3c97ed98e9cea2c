#include "cluster/nodes.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <list>
#include <memory>
#include <optional>
#include <utility>

#include <asio/detached.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>

#include <synod/node.hpp>
#include <synod/prng.hpp>
#include <synod/status.hpp>
#include <synod/tcp_communicator.hpp>

// bench/against compiles this with releases that lack it.
#if __has_include(<synod/decorations/outcome_check.hpp>)
#include <synod/decorations/outcome_check.hpp>
#define SYNOD_BENCH_CHECKS_OUTCOMES
#endif

#include "allocation_count.hpp"
#include "cluster/asio_control.hpp"
#include "cluster/blob.hpp"
#include "cluster/closed_loop.hpp"
#include "cluster/coalesced.hpp"
#include "cluster/frames.hpp"
#include "cluster/schedule.hpp"

namespace synod::bench {
namespace {

using BlobNode = Node<BlobCount>;

NodeOptions options_of(const NodePlan& plan) {
  NodeOptions options;
  options.id = plan.id;
  options.cluster = "bench";
  options.members = plan.members;
  options.founding_delay = Duration(0);
  options.found = Found::kAutomatically;
  return options;
}

StorageFactory storage_of(const NodePlan& plan) {
  return plan.directory.empty() ? memory() : journal(plan.directory);
}

// One node and the load on it.
class LoadedNode {
 public:
  LoadedNode(asio::io_context& io, Control& control, const NodePlan& plan)
      : node_(io, options_of(plan), kept_tcp(plan.members[plan.id.value() - 1].address, plan.tls),
              storage_of(plan)),
        control_(io, control, [this](const Command& command) { obey(command); }),
        timer_(io),
        entries_per_call_(plan.load.entries_per_call),
        prng_(monotonic_now() + static_cast<std::uint64_t>(getpid())) {
    next_.high = prng_.next();
#ifdef SYNOD_BENCH_CHECKS_OUTCOMES
    node_.decorate<OutcomeCheck>();
#endif
    node_.async_start([this](absl::Status status) { started(status); });
    node_.async_wait_stopped([](absl::Status status) {
      std::fprintf(stderr, "a node stopped: %s\n", std::string(status.message()).c_str());
      _exit(1);
    });
  }

  BlobNode& node() { return node_; }

 private:
  // As synod::tcp(), with the counters in reach.
  CommunicatorFactory kept_tcp(std::string address, std::shared_ptr<Tls> tls) {
    return [this, tls, address = std::move(address)](
               const HostContext& context) -> absl::StatusOr<std::unique_ptr<Communicator>> {
      auto made = std::make_unique<TcpCommunicator>(
          context.strand, address, TcpOptions{.limits = context.limits, .tls = tls});
      const absl::Status listening = made->listen();
      if (!listening.ok()) return listening;
      communicator_ = made.get();
      return made;
    };
  }

  void started(const absl::Status& status) {
    if (!status.ok()) {
      std::fprintf(stderr, "a node does not start: %s\n", std::string(status.message()).c_str());
      _exit(1);
    }
    control_.start();
  }

  void obey(const Command& command) {
    if (command.order == Order::kSample) return sample();
    if (command.order == Order::kOffer) return offer(command.value);
    loop_.set(command.value);
    fill();
  }

  void offer(std::uint32_t per_second) {
    schedule_.reset();
    if (per_second > 0) schedule_.emplace(per_second, monotonic_now());
  }

  void sample() {
    node_.async_status([this, sample = loop_.sample()](const NodeStatus& status) mutable {
      sample.syncs = status.stats.writes;
      sample.messages = status.stats.messages_sent;
      sample.turns = status.stats.turns;
      sample.socket_calls = communicator_->stats().writes + communicator_->stats().reads;
      control_.answer(sample);
    });
  }

  // bench/against compiles this with releases that lack async_append_all().
  template <class Caller = BlobNode>
  void fill() {
    if (schedule_.has_value()) return fill_on_schedule();
    if constexpr (requires(Caller& node) { node.async_append_all(blobs_, asio::detached); }) {
      if (entries_per_call_ > 1) return fill_with_many<Caller>(node_);
    }
    fill_one_by_one();
  }

  template <class Caller>
  void fill_with_many(Caller& node) {
    while (const std::uint32_t count = std::min(loop_.missing(), entries_per_call_)) {
      loop_.begin(count);
      blobs_.resize(count, next_);
      for (Blob& blob : blobs_) blob.low = ++next_.low;
      node.async_append_all(blobs_, [this, began_at = monotonic_now()](
                                        const std::vector<absl::StatusOr<std::uint64_t>>& results) {
        const std::int64_t now = monotonic_now();
        for (const absl::StatusOr<std::uint64_t>& result : results) {
          loop_.end(began_at, now, result.ok());
          if (!result.ok()) tell(result.status());
        }
        fill();
      });
    }
  }

  void fill_one_by_one() {
    for (std::uint32_t missing = loop_.missing(); missing > 0; --missing) append(monotonic_now());
  }

  void fill_on_schedule() {
    const std::int64_t now = monotonic_now();
    for (; loop_.missing() > 0 && schedule_->next() <= now; schedule_->advance())
      append(schedule_->next());
    if (loop_.missing() == 0 || std::exchange(is_timer_set_, true)) return;
    timer_.expires_after(std::chrono::nanoseconds(schedule_->next() - monotonic_now()));
    timer_.async_wait([this](asio::error_code) {
      is_timer_set_ = false;
      fill();
    });
  }

  void append(std::int64_t began_at) {
    loop_.begin();
    ++next_.low;
    node_.async_append(next_, [this, began_at](const absl::StatusOr<std::uint64_t>& result) {
      loop_.end(began_at, monotonic_now(), result.ok());
      if (!result.ok()) tell(result.status());
      fill();
    });
  }

  void tell(const absl::Status& status) {
    if (!std::exchange(told_, true)) {
      std::fprintf(stderr, "an append failed: %s\n", std::string(status.message()).c_str());
    }
  }

  TcpCommunicator* communicator_ = nullptr;  // The node's.
  BlobNode node_;
  AsioControl control_;
  ClosedLoop loop_;
  std::optional<Schedule> schedule_;
  asio::steady_timer timer_;
  bool is_timer_set_ = false;
  std::uint32_t entries_per_call_;
  Prng prng_;
  Blob next_;
  std::vector<Blob> blobs_;
  bool told_ = false;
};

// Serves one client after the other.
class Gate {
 public:
  Gate(asio::io_context& io, std::uint16_t port, BlobNode& node)
      : acceptor_(io, {asio::ip::address_v4::loopback(), port}), node_(node) {
    accept();
  }

 private:
  void accept() {
    acceptor_.async_accept([this](asio::error_code error, asio::ip::tcp::socket socket) {
      if (error) return;
      socket.set_option(asio::ip::tcp::no_delay(true));
      CoalescedSocket& client = clients_.emplace_back(std::move(socket));
      client.read([this, &client](std::span<const char> bytes) { return take(client, bytes); },
                  [] {});  // Kept: appends of it may be under way.
      accept();
    });
  }
  std::size_t take(CoalescedSocket& client, std::span<const char> bytes) {
    return each_frame(bytes, [this, &client](std::span<const char> body) {
      Blob blob;
      if (body.size() != sizeof(blob)) return;
      std::memcpy(&blob, body.data(), sizeof(blob));
      node_.async_append(blob, [&client, id = std::array{blob.high, blob.low}](
                                   const absl::StatusOr<std::uint64_t>& result) {
        if (!result.ok()) return;  // The client's figures show it: they stand still.
        append_frame(client.out(), std::as_bytes(std::span(id)));
        client.flush();
      });
    });
  }

  asio::ip::tcp::acceptor acceptor_;
  BlobNode& node_;
  std::list<CoalescedSocket> clients_;
};

}  // namespace

void run_node(Control& control, const NodePlan& plan) {
  blob_filler.resize(plan.load.entry_bytes - kMessageBytes);
  asio::io_context io(1);
  LoadedNode loaded(io, control, plan);
  std::unique_ptr<Gate> gate;
  if (plan.client_port != 0) gate = std::make_unique<Gate>(io, plan.client_port, loaded.node());
  io.run();
}

}  // namespace synod::bench
