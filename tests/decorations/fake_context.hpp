// File: tests/decorations/fake_context.hpp
//
// A decoration's view of a node that is not there.
#pragma once

#include <memory>
#include <utility>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/simulation/list_state.hpp>

namespace synod::testing {

class FakeContext final : public DecorationContext {
 public:
  struct Sent {
    std::vector<NodeId> to;
    Bytes bytes;
  };

  explicit FakeContext(std::uint64_t id, std::size_t members = 3) {
    view.id = NodeId(id);
    view.participation = Participation::kActive;
    view.standing = Standing::kFollowing;
    auto cluster = std::make_shared<Cluster>();
    for (std::uint64_t member = 1; member <= members; ++member) {
      cluster->members.push_back({.id = NodeId(member)});
      if (member != id) table.emplace_back().id = NodeId(member);
    }
    view.cluster = std::move(cluster);
  }

  Timestamp now() const override { return time; }
  ReplicaView replica() const override { return view; }
  Leader leader() const override { return view.leader; }
  std::vector<PeerStatus> peers() const override { return table; }
  const StateMachine& state() const override { return *machine; }
  void read(ReadRequest request) override { reads.push_back(std::move(request)); }
  std::string address_refusal(const std::string&) const override { return {}; }
  bool shares_addresses() const override { return has_groups; }
  Prng& prng() override { return random; }
  void append(AppendRequest request) override { appends.push_back(std::move(request)); }
  void resume(const EntryId& id) override { resumed.push_back(id); }
  void fail(const EntryId& id, AppendError error) override { failed.emplace_back(id, error); }
  void fetch(FetchRange range) override { fetches.push_back(range); }
  void send(std::span<const NodeId> to, std::span<const std::byte> bytes) override {
    sent.push_back({{to.begin(), to.end()}, {bytes.begin(), bytes.end()}});
  }
  void eject(Eject eject) override { ejections.push_back(std::move(eject)); }
  void transfer_leadership(NodeId successor) override { transfers.push_back(successor); }
  void take_snapshot() override { ++snapshots; }
  void warn(std::string text) override { warnings.push_back(std::move(text)); }

  // Lets time pass, and calls the decorations when they asked for it.
  void pass(Duration duration, std::initializer_list<Decoration*> decorations) {
    const Timestamp end = time.after(duration);
    for (;;) {
      Timestamp next = end;
      for (Decoration* decoration : decorations) {
        next = std::min(next, decoration->deadline());
      }
      time = std::max(time, next);
      bool called = false;
      for (Decoration* decoration : decorations) {
        if (decoration->deadline() <= time) {
          decoration->on_deadline(*this);
          called = true;
        }
      }
      if (!called && time >= end) {
        return;
      }
    }
  }

  Timestamp time{10'000'000};
  ReplicaView view;
  std::vector<PeerStatus> table;
  Prng random{99};
  std::vector<AppendRequest> appends;
  std::vector<ReadRequest> reads;
  simulation::ListState no_state;
  const StateMachine* machine = &no_state;
  bool has_groups = false;
  std::vector<EntryId> resumed;
  std::vector<std::pair<EntryId, AppendError>> failed;
  std::vector<FetchRange> fetches;
  std::vector<Sent> sent;
  std::vector<NodeId> transfers;
  std::vector<Eject> ejections;
  int snapshots = 0;
  std::vector<std::string> warnings;
};

inline CoordNum coord(std::uint64_t counter, std::uint64_t proposer) {
  return {counter, NodeId(proposer), Incarnation(proposer)};
}

// The node reaches `leader` directly, or through `via`.
inline LeaderChanged led_by(std::uint64_t leader, std::uint64_t counter, std::uint32_t hops = 1,
                            std::uint64_t via = 0) {
  return {{coord(counter, leader), Timestamp(), NodeId(via == 0 ? leader : via), hops}};
}

}  // namespace synod::testing
