// What the protocol's unit tests share: a state that keeps its log, the parts of a replica by
// themselves, and a few whole replicas with a network, disks and a clock that the test moves.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <synod/replica.hpp>

#include "protocol/acceptor/acceptor_role.hpp"
#include "protocol/learning/fetcher.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/proposer/proposer_role.hpp"
#include "protocol/shared/electorate.hpp"
#include "protocol/shared/shared.hpp"
#include "support/bare_node.hpp"
#include "support/snapshot_reads.hpp"

namespace synod::protocol::testing {

using namespace synod::testing;

// The log itself as a state.
class LogState final : public StateMachine {
 public:
  ApplyResult apply(RoundNum round, const Entry& entry) override;
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override;
  std::shared_ptr<const Cluster> cluster() const override { return wanted; }
  bool may_change_members() const override { return changes_members; }
  std::uint64_t concurrency() const override { return window; }
  bool has_fixed_window() const override { return is_window_fixed; }
  bool save(Bytes& out) const override;
  bool load(std::span<const std::byte> bytes) override;
  void drop() override { applied.clear(); }

  std::vector<std::pair<RoundNum, std::string>> applied;
  std::vector<std::pair<RoundNum, SkipReason>> skipped;
  std::uint64_t window = 64;
  bool is_window_fixed = false;
  std::shared_ptr<const Cluster> wanted;  // Null: the founders.
  bool changes_members = true;
  bool keeps_log = true;  // Otherwise apply() does nothing, and allocates nothing.
};

// --- Values in short.

// Long enough for what needs a few messages and writes.
inline constexpr Duration kMoment = std::chrono::milliseconds(50);

[[nodiscard]] inline RoundNum r(std::uint64_t value) { return RoundNum(value); }
[[nodiscard]] inline NodeId n(std::uint64_t value) { return NodeId(value); }
// The incarnation that node `id` has in these tests, unless one says otherwise.
[[nodiscard]] inline Incarnation memory_of(std::uint64_t id) { return Incarnation(100 + id); }
[[nodiscard]] inline CoordNum c(std::uint64_t counter, std::uint64_t proposer = 1) {
  return {counter, NodeId(proposer), memory_of(proposer)};
}
[[nodiscard]] Entry entry(std::uint64_t id, std::string_view text = "x");
[[nodiscard]] inline PlacedEntry placed(std::uint64_t round, CoordNum coord, Entry what) {
  return {RoundNum(round), coord, std::move(what)};
}
[[nodiscard]] Cluster cluster_of(const std::vector<std::uint64_t>& ids);
// The entry that makes `cluster` take part, with these new members.
[[nodiscard]] MembersChange change_to(Cluster cluster, const std::vector<std::uint64_t>& newcomers);
[[nodiscard]] ElectoratePtr electorate_of(const Cluster& cluster);
[[nodiscard]] inline ElectoratePtr electorate_of(const std::vector<std::uint64_t>& ids) {
  return electorate_of(cluster_of(ids));
}
[[nodiscard]] GenesisMap genesis_of(const std::vector<std::uint64_t>& ids);
// The same without any incarnation.
[[nodiscard]] GenesisMap terms_of(GenesisMap map);
[[nodiscard]] ReplicaOptions options_of(std::uint64_t id, const Cluster& founders);

template <class Kind, class Variant>
[[nodiscard]] std::vector<Kind> all_of(const std::vector<Variant>& values) {
  std::vector<Kind> found;
  for (const Variant& value : values) {
    if (const auto* kind = std::get_if<Kind>(&value)) found.push_back(*kind);
  }
  return found;
}
template <class Kind>
[[nodiscard]] std::vector<Kind> all_of(const std::vector<Outgoing>& outgoing) {
  std::vector<Kind> found;
  for (const Outgoing& each : outgoing) {
    if (const auto* kind = std::get_if<Kind>(&each.message)) found.push_back(*kind);
  }
  return found;
}

// --- Parts by themselves.

// Applies the learner's next round as a run of one. Requires: there is one.
ApplyResult apply_next_round(Learner& learner, Learner::Step& step);
inline ApplyResult apply_next_round(Learner& learner) {
  Learner::Step step;
  return apply_next_round(learner, step);
}
[[nodiscard]] inline bool enqueue(Waiting& waiting, Append append) {
  QueuedRun run{std::move(append)};
  return waiting.try_to_enqueue(run);
}

// What every part needs, for node 1 of {1, 2, 3}.
struct Parts {
  Parts() : Parts({1, 2, 3}) {}
  explicit Parts(const std::vector<std::uint64_t>& ids) : shared(options_of(1, cluster_of(ids))) {}

  // Everything since the last call.
  Output& take() {
    shared.outbox.take(output);
    return output;
  }
  void pass(Duration time) { shared.now = shared.now.after(time); }
  // Settles and applies every round up to `round` with entries of these tests.
  void apply_to(std::uint64_t round);

  Shared shared;
  LogState state;
  Learner learner{shared, state};
  Output output;
};

// The same for a founder that votes. It knows the members of the first ten rounds.
struct FounderParts : Parts {
  FounderParts() {
    electorates.found(genesis_of({1, 2, 3}));
    electorates.extend(r(10), nullptr);
    participant.update();
    pass(std::chrono::seconds(100));
    take();
  }
  // Campaigns as a successor does, without a pre-vote, unless something forbids that.
  void campaign();
  // Node `from` promises the ballot of the campaign, and speaks from round `first` on.
  void promise(std::uint64_t from, std::uint64_t first = 1);
  // Wins a campaign, the first time at c(9), with the promises of nodes 1 and 2. That of node 2
  // speaks from round `first` on. Discards the output so far.
  void lead(std::uint64_t first = 1);
  // Queues entry(id).
  void append(std::uint64_t id);

  IndiscriminateVoter voter;
  ClusterId cluster_id;
  Electorates electorates;
  Peers peers{shared, electorates};
  Founding founding{shared};
  Participant participant{shared, electorates, learner, founding};
  AcceptorRole acceptor{shared, learner, peers, voter};
  SnapshotSaver saver{shared, cluster_id};
  SnapshotReceiver receiver{shared, saver};
  Fetcher fetcher{shared, peers, receiver};
  Violations violations{shared};
  Leadership leadership{shared, peers};
  ProposerRole proposer{shared,   electorates, learner, peers,     leadership,
                        acceptor, participant, fetcher, violations};
};

// --- Whole replicas.

class SwitchedVoter final : public Voter {
 public:
  CandidateVote vote_on_candidate(const Candidacy&) override { return {yea, {}}; }
  bool yea = true;  // To candidates.
};

struct Envelope {
  NodeId from;
  Incarnation incarnation;
  NodeId to;
  Message message;
  ClusterId cluster;
};

class Nodes {
 public:
  using Adjust = std::function<void(ReplicaOptions&)>;

  struct Node : BareNode {
    ~Node() { crash(); }  // The state and the voter must outlive the replica.

    ReplicaOptions options;
    LogState state;
    SwitchedVoter voter;
    bool disk_held = false;  // No write becomes durable.
    std::vector<Event> events;
    Output output;
    long syncs = 0;
    long turns = 0;
  };

  // Lets them found their cluster for that long; 0: they have only begun.
  explicit Nodes(std::size_t count, const Adjust& adjust = {}, std::uint64_t window = 64,
                 Duration founding = std::chrono::milliseconds(300));

  Node& at(std::uint64_t id) { return *nodes_[static_cast<std::size_t>(id - 1)]; }
  [[nodiscard]] std::size_t count() const { return nodes_.size(); }
  [[nodiscard]] ReplicaView view(std::uint64_t id) { return at(id).replica->view(); }
  // That node `id` says it belongs to.
  [[nodiscard]] ClusterId cluster_of_node(std::uint64_t id);
  [[nodiscard]] Timestamp now() const { return now_; }

  // Takes what the node has to say; writes and sends it.
  void turn(std::uint64_t id);
  void step(std::uint64_t id, Input input);
  void deliver(std::uint64_t from, std::uint64_t to, Message message);
  // Delivers one message, if there is one.
  void deliver_next();
  // Delivers until nothing is on its way; time stands still.
  void drain();
  // Lets time pass, delivering and ticking.
  void run(Duration time);
  bool run_until(const std::function<bool()>& done, Duration longest = std::chrono::seconds(5));
  void append(std::uint64_t id, std::uint64_t entry_id, std::string_view text);
  // Its disk stays; what was not durable is gone.
  void crash(std::uint64_t id);
  void start(std::uint64_t id);
  // It starts again with an empty disk and another memory.
  void wipe(std::uint64_t id);
  void release_disk(std::uint64_t id);

  // All traffic of the node is lost, both ways, until reconnect().
  void cut_off(std::uint64_t id);
  void reconnect() { lost = {}; }

  // Whether `text` was applied at the node.
  [[nodiscard]] bool has(std::uint64_t id, std::string_view text);
  // No two nodes applied different entries in one round.
  [[nodiscard]] bool agree();

  // True: the message is lost.
  std::function<bool(const Envelope&)> lost;
  long messages = 0;
  std::map<std::string, long> kinds;

 private:
  void send(Node& node, std::vector<Outgoing>& outgoing);
  void finish_writes(Node& node);

  std::vector<std::unique_ptr<Node>> nodes_;
  std::deque<Envelope> network_;
  Timestamp now_;
};

}  // namespace synod::protocol::testing
