// Reads a second at the leader of three nodes on loopback: stale, by a master lease, and by a
// quorum. Then appends a second there, without and with an order.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include <absl/strings/numbers.h>
#include <asio/ip/tcp.hpp>
#include <asio/use_future.hpp>

#include <synod/decorations/master_leases.hpp>
#include <synod/node.hpp>

#include "cluster/blob.hpp"
#include "cluster/median.hpp"
#include "cluster/warm_heap.hpp"

namespace synod::bench {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;
using CountNode = Node<BlobCount>;

void demand(const absl::Status& status) {
  if (status.ok()) return;
  std::fprintf(stderr, "%s\n", status.ToString().c_str());
  std::_Exit(1);
}

// Node 1 leads, and has a thread of its own. The other two share one.
class ThreeNodes {
 public:
  explicit ThreeNodes(Duration lease) {
    const std::vector<Member> members = on_free_ports();
    for (const Member& member : members) {
      NodeOptions options{
          .id = member.id, .cluster = "reads", .members = members, .founding_delay = 0s};
      options.log = [](const LogRecord& /*about_the_founding*/) {};
      nodes_.push_back(std::make_unique<CountNode>(io_[nodes_.empty() ? 0 : 1], std::move(options),
                                                   tcp(member.address), memory()));
      nodes_.back()->decorate<MasterLeases>({.duration = lease});
      nodes_.back()->async_start(demand);
    }
    for (asio::io_context& io : io_) threads_.emplace_back([&io] { io.run(); });
    demand(nodes_[0]->async_append(Blob{}, asio::use_future).get().status());
  }
  ~ThreeNodes() {
    nodes_.clear();
    threads_.clear();
  }

  // Each of `readers` begins its next read when the last one has ended.
  double reads_per_second(Consistency consistency, int readers) {
    return calls_per_second(readers, [&] { read(consistency); });
  }
  // The same for appends. `stream` may be null.
  double appends_per_second(OrderedStreamPtr stream, int appenders) {
    append_options_.stream = std::move(stream);
    return calls_per_second(appenders, [this] { append(); });
  }

 private:
  template <class Call>
  double calls_per_second(int callers, Call call) {
    const Clock::time_point began = Clock::now();
    end_ = began + 300ms;
    calls_ = 0;
    callers_ = callers;
    done_ = {};
    std::future<void> done = done_.get_future();
    for (int i = 0; i < callers; ++i) call();
    done.wait();
    return static_cast<double>(calls_) /
           std::chrono::duration<double>(Clock::now() - began).count();
  }
  // Counts a call that has ended. Returns whether its caller goes on.
  bool goes_on(const absl::Status& result) {
    demand(result);
    ++calls_;
    if (Clock::now() < end_) return true;
    if (--callers_ == 0) done_.set_value();
    return false;
  }

  static std::vector<Member> on_free_ports() {
    asio::io_context io;
    std::vector<asio::ip::tcp::acceptor> held;
    std::vector<Member> members;
    for (std::uint64_t id = 1; id <= 3; ++id) {
      held.emplace_back(io, asio::ip::tcp::endpoint(asio::ip::address_v4::loopback(), 0));
      const std::string port = std::to_string(held.back().local_endpoint().port());
      members.push_back({.id = NodeId(id), .address = "127.0.0.1:" + port});
    }
    return members;
  }

  void read(Consistency consistency) {
    const auto look = [](const BlobCount& state) { return state.count; };
    nodes_[0]->async_read(consistency, look,
                          [this, consistency](const absl::StatusOr<std::uint64_t>& count) {
                            if (goes_on(count.status())) read(consistency);
                          });
  }
  void append() {
    nodes_[0]->async_append(Blob{}, append_options_,
                            [this](const absl::StatusOr<std::uint64_t>& count) {
                              if (goes_on(count.status())) append();
                            });
  }

  asio::io_context io_[2];
  std::vector<std::unique_ptr<CountNode>> nodes_;
  std::vector<std::jthread> threads_;
  Clock::time_point end_;
  AppendOptions append_options_;
  std::uint64_t calls_ = 0;
  int callers_ = 0;
  std::promise<void> done_;
};

void compare_appends(ThreeNodes& nodes, int intervals) {
  std::puts("outstanding  unordered/s    ordered/s  ordered/unordered");
  const OrderedStreamPtr stream = make_ordered_stream();
  for (const int outstanding : {8, 512}) {
    std::vector<double> unordered, ordered, ratios;
    for (int turn = 0; turn < intervals; ++turn) {
      unordered.push_back(nodes.appends_per_second(nullptr, outstanding));
      ordered.push_back(nodes.appends_per_second(stream, outstanding));
      ratios.push_back(ordered.back() / unordered.back());
    }
    std::printf("%11d %12.0f %12.0f %18.2f\n", outstanding, median_of(unordered),
                median_of(ordered), median_of(ratios));
  }
}

}  // namespace
}  // namespace synod::bench

int main(int argc, char** argv) {
  using namespace synod;
  using namespace synod::bench;
  warm_heap();
  int intervals = 7;
  if (argc > 2 || (argc == 2 && !absl::SimpleAtoi(argv[1], &intervals)) || intervals < 1) {
    (void)std::fputs(
        "usage: synod-bench-reads [INTERVALS]\n"
        "Each figure is the median of that many intervals of 0.3 s, seven by default.\n",
        stderr);
    return 2;
  }
  ThreeNodes leased(std::chrono::seconds(1));
  ThreeNodes plain(Duration::zero());
  std::puts("readers     stale/s  by lease/s  by quorum/s  lease/stale  lease/quorum");
  for (const int readers : {1, 8, 64}) {
    std::vector<double> stale, lease, quorum, to_stale, to_quorum;
    for (int turn = 0; turn < intervals; ++turn) {
      stale.push_back(leased.reads_per_second(kStale, readers));
      lease.push_back(leased.reads_per_second(kByLease, readers));
      quorum.push_back(plain.reads_per_second(kLinearizable, readers));
      to_stale.push_back(lease.back() / stale.back());
      to_quorum.push_back(lease.back() / quorum.back());
    }
    std::printf("%7d %11.0f %11.0f %12.0f %12.2f %13.1f\n", readers, median_of(stale),
                median_of(lease), median_of(quorum), median_of(to_stale), median_of(to_quorum));
  }
  compare_appends(plain, intervals);
}
