// The protocol by itself: three replicas of one process settle batches of entries, without any I/O.
// A write is durable at once, and a message arrives as soon as it is sent.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <benchmark/benchmark.h>

#include <synod/origin.hpp>
#include <synod/replica.hpp>

#include "allocation_count.hpp"

namespace synod::bench {
namespace {

constexpr std::size_t kPayloadBytes = 256;

class CountingState final : public StateMachine {
 public:
  ApplyResult apply(RoundNum, const Entry&) override {
    ++applied;
    return {};
  }
  void skip(RoundNum, const Entry&, SkipReason) override {}
  std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
  std::uint64_t concurrency() const override { return 4096; }
  bool save(Bytes&) const override { return true; }
  bool load(std::span<const std::byte>) override { return true; }
  void drop() override {}

  std::uint64_t applied = 0;
};

// Three replicas; the first leads.
class Trio {
 public:
  explicit Trio(std::uint64_t recording_bytes) {
    Cluster founders;
    for (std::uint64_t id = 1; id <= 3; ++id) founders.members.push_back({.id = NodeId(id)});
    for (std::uint64_t id = 1; id <= 3; ++id) {
      ReplicaOptions options;
      options.id = NodeId(id);
      options.incarnation = Incarnation(100 + id);
      options.founders = founders;
      options.seed = id;
      options.recording_bytes = recording_bytes;
      Node& node = nodes_[id - 1];
      node.replica = std::make_unique<protocol::Replica>(options, node.state, node.voter,
                                                         protocol::Recovered{}, now_);
    }
    pass(std::chrono::seconds(5));  // Founders listen for three.
    founded_ = nodes_[0].replica->view().cluster_id;
    protocol::Append open;
    open.entry = entry_of(OpenOrigin{origin_.nonce()});
    step(nodes_[0], std::move(open));
    pass(std::chrono::seconds(1));
    origin_.found(nodes_[0].replica->origin_of(origin_.nonce()).value());
    settle(std::vector<Payload>(1, payload()));
  }

  static Payload payload() { return Payload::copy_of(std::string(kPayloadBytes, 'x')); }

  // Appends one entry for each payload in one turn of the leader, and runs until it applied them.
  void settle(const std::vector<Payload>& payloads) {
    const std::uint64_t wanted = nodes_[0].state.applied + payloads.size();
    for (const Payload& payload : payloads) {
      protocol::Append append;
      append.entry.kind = EntryKind::kState;
      append.entry.payload = payload;
      origin_.name(append.entry);
      under_way_.push_back(append.entry.id);
      step(nodes_[0], std::move(append));
    }
    drain();
    while (nodes_[0].state.applied < wanted) pass(std::chrono::milliseconds(1));
    for (const EntryId& id : under_way_) origin_.release(id);
    under_way_.clear();
  }

  std::uint64_t allocations_in_core = 0;
  std::uint64_t messages = 0;
  std::uint64_t syncs = 0;

 private:
  struct Node {
    CountingState state;
    IndiscriminateVoter voter;
    std::unique_ptr<protocol::Replica> replica;
    protocol::Output output;
    std::vector<protocol::Input> inbox;
    std::vector<protocol::Input> at_hand;
    bool stepped = true;
  };

  void step(Node& node, protocol::Input input) {
    const std::uint64_t before = allocations();
    node.replica->step(now_, std::move(input));
    allocations_in_core += allocations() - before;
    node.stepped = true;
  }

  void take_output(Node& node) {
    node.stepped = false;
    const std::uint64_t before = allocations();
    node.replica->take_output(node.output);
    allocations_in_core += allocations() - before;
    protocol::Output& output = node.output;
    if (!output.records.empty() || !output.lazy_records.empty()) {
      ++syncs;
      step(node, protocol::Written{output.sequence});
    }
    send(node, output.messages);
    send(node, output.after_records);
    output.clear();
  }

  void send(const Node& from, std::vector<Outgoing>& outgoing) {
    const auto id = static_cast<std::uint64_t>(&from - nodes_.data()) + 1;
    for (Outgoing& one : outgoing) {
      messages += one.to.size();
      for (std::size_t i = 0; i + 1 < one.to.size(); ++i) deliver(id, one.to[i], one.message);
      if (!one.to.empty()) deliver(id, one.to.back(), std::move(one.message));
    }
  }
  [[nodiscard]] ClusterId cluster_of(std::uint64_t from) const {
    return founded_ != ClusterId() ? founded_ : nodes_[from - 1].replica->view().cluster_id;
  }
  void deliver(std::uint64_t from, NodeId to, Message message) {
    nodes_[to.value() - 1].inbox.push_back(protocol::Deliver{
        NodeId(from), Incarnation(100 + from), std::move(message), cluster_of(from), true});
  }

  void drain() {
    const auto idle = [](const Node& node) { return node.inbox.empty() && !node.stepped; };
    while (!std::all_of(nodes_.begin(), nodes_.end(), idle)) {
      for (Node& node : nodes_) {
        std::swap(node.inbox, node.at_hand);
        for (protocol::Input& input : node.at_hand) step(node, std::move(input));
        node.at_hand.clear();
        while (node.stepped) take_output(node);
      }
    }
  }

  // Lets time pass, in steps that no deadline is missed by much.
  void pass(Duration time) {
    const Timestamp end = now_.after(time);
    while (now_ < end) {
      now_ = now_.after(std::min(Duration(1000), end.since(now_)));
      for (Node& node : nodes_) {
        if (node.replica->deadline() <= now_) step(node, protocol::Tick{});
      }
      drain();
    }
  }

  std::array<Node, 3> nodes_;
  ClusterId founded_;  // Once it is.
  Timestamp now_{1'000'000};
  Origin origin_{1};
  std::vector<EntryId> under_way_;
};

// instructions.py counts what runs inside this function.
[[gnu::noinline]] void settle_measured(Trio& trio, const std::vector<Payload>& payloads) {
  trio.settle(payloads);
}

template <std::uint64_t kRecordingBytes>
void settle_batches(benchmark::State& state) {
  Trio trio(kRecordingBytes);
  const auto size = static_cast<std::size_t>(state.range(0));
  for (int i = 0; i < 200; ++i) trio.settle(std::vector<Payload>(size, Trio::payload()));
  const std::vector<Payload> payloads(size, Trio::payload());
  const std::uint64_t allocations_before = trio.allocations_in_core;
  const std::uint64_t messages_before = trio.messages;
  const std::uint64_t syncs_before = trio.syncs;
  for (auto _ : state) settle_measured(trio, payloads);
  const auto batches = static_cast<double>(state.iterations());
  const double entries = batches * static_cast<double>(size);
  state.SetItemsProcessed(static_cast<std::int64_t>(entries));
  state.counters["allocations/entry"] =
      static_cast<double>(trio.allocations_in_core - allocations_before) / entries;
  state.counters["messages/batch"] = static_cast<double>(trio.messages - messages_before) / batches;
  state.counters["syncs/batch"] = static_cast<double>(trio.syncs - syncs_before) / batches;
}

BENCHMARK(settle_batches<8u << 20>)->Name("recorded_batches")->Arg(1)->Arg(64);
BENCHMARK(settle_batches<0>)->Name("settle_batches")->Arg(1)->Arg(8)->Arg(64)->Arg(512);
BENCHMARK(settle_batches<0>)->Name("counted_batches")->Arg(1)->Arg(64)->Arg(512)->Iterations(200);

}  // namespace
}  // namespace synod::bench

BENCHMARK_MAIN();
