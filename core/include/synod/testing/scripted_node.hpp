// File: scripted_node.hpp
//
// The node that synod/testing/decoration_contract.hpp shows to a decoration: member 1 of three, in
// virtual time. It grants every request, and writes each one down.
#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <synod/decoration.hpp>

namespace synod::testing {

// For a decoration that does not look at the state.
class BlankState final : public StateMachine {
 public:
  ApplyResult apply(RoundNum /*round*/, const Entry& /*entry*/) override { return {}; }
  void skip(RoundNum /*round*/, const Entry& /*entry*/, SkipReason /*reason*/) override {}
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override { return nullptr; }
  [[nodiscard]] std::uint64_t concurrency() const override { return 1; }
  bool save(Bytes& /*out*/) const override { return true; }
  bool load(std::span<const std::byte> /*bytes*/) override { return true; }
  void drop() override {}
};

class ScriptedNode final : public DecorationContext {
 public:
  // What the decoration has done.
  struct Conduct {
    std::vector<std::string> requests;  // Each with its time and its content.
    std::vector<Payload> notes;
    std::vector<EntryId> released;  // By resume() or fail().
    std::uint64_t calls = 0;        // Of any function of the context.
  };

  explicit ScriptedNode(std::unique_ptr<StateMachine> state) : state_(std::move(state)) {
    view_.id = NodeId(1);
    view_.incarnation = Incarnation(1);
    view_.cluster_id = ClusterId::of("contract");
    view_.standing = Standing::kFollowing;
    view_.participation = Participation::kActive;
    view_.passive_reason = PassiveReason::kNone;
    for (const std::uint64_t id : {1, 2, 3})
      genesis_.members.push_back({{NodeId(id)}, Incarnation(id)});
    view_.genesis = &genesis_;
    view_.cluster = std::make_shared<Cluster>(genesis_.cluster());
  }

  // --- For the script ---

  [[nodiscard]] const Conduct& conduct() const { return conduct_; }
  [[nodiscard]] Timestamp time() const { return now_; }
  void advance_to(Timestamp time) { now_ = std::max(now_, time); }

  // Returns the events of the change. Node 0: no node leads.
  [[nodiscard]] std::vector<Event> elect(NodeId leader) {
    const bool leads = leader == view_.id;
    const Standing standing = leads ? Standing::kLeading : Standing::kFollowing;
    view_.promised = {view_.promised.counter + 1, leader, Incarnation(leader.value())};
    view_.leader =
        leader == NodeId() ? Leader{} : Leader{view_.promised, now_, leader, leads ? 0u : 1u};
    std::vector<Event> events;
    if (view_.mandate != CoordNum{})
      events.emplace_back(MandateLost{view_.mandate, view_.promised});
    view_.mandate = leads ? view_.promised : CoordNum{};
    if (leads) events.emplace_back(MandateWon{view_.mandate, view_.applied.next()});
    if (standing != view_.standing) events.emplace_back(StandingChanged{view_.standing, standing});
    view_.standing = standing;
    events.emplace_back(LeaderChanged{view_.leader});
    return events;
  }

  [[nodiscard]] Applied apply(Entry entry) {
    const RoundNum round = view_.applied.next();
    view_.highest_seen = view_.durably_applied = view_.applied = round;
    if (entry.id == EntryId{}) entry.id = {{RoundNum(1), 0}, round.value()};
    // The state could not decode the script's own entries.
    if (entry.kind == EntryKind::kComponent) {
      state_->apply(round, entry);
    } else {
      state_->skip(round, entry, SkipReason::kNoop);
    }
    Applied applied{{round, view_.promised, entry}, std::nullopt, 1};
    if (entry.kind == EntryKind::kNoop) applied.skipped = SkipReason::kNoop;
    if (entry.is_marker()) applied.digest = state_->digest();
    return applied;
  }

  [[nodiscard]] std::vector<AppendRequest> take_appends() { return std::exchange(appends_, {}); }
  [[nodiscard]] std::vector<ReadRequest> take_reads() { return std::exchange(reads_, {}); }

  // --- DecorationContext ---

  Timestamp now() const override { return looked_at(now_); }
  ReplicaView replica() const override { return looked_at(view_); }
  Leader leader() const override { return looked_at(view_.leader); }
  const StateMachine& state() const override { return *looked_at(state_); }
  Prng& prng() override { return looked_at(prng_); }
  std::vector<PeerStatus> peers() const override {
    std::vector<PeerStatus> peers(2);
    for (std::size_t i = 0; i < peers.size(); ++i) {
      peers[i].id = NodeId(i + 2);
      peers[i].link = PeerLink::kUp;
      peers[i].heard_ago = peers[i].reached_ago = peers[i].round_trip = Duration(100);
      peers[i].applied = view_.applied;
      peers[i].votes = peers[i].has_caught_up = peers[i].could_lead = true;
    }
    return looked_at(peers);
  }
  std::string address_refusal(const std::string& /*address*/) const override {
    ++conduct_.calls;
    return {};
  }
  void append(AppendRequest request) override {
    write_down("append " + std::string(request.entry.payload.text()));
    appends_.push_back(std::move(request));
  }
  void read(ReadRequest request) override {
    write_down("read");
    reads_.push_back(std::move(request));
  }
  void resume(const EntryId& id) override { release("resume ", id); }
  void fail(const EntryId& id, AppendError /*error*/) override { release("fail ", id); }
  void send(std::span<const NodeId> to, std::span<const std::byte> bytes) override {
    conduct_.notes.push_back(Payload::copy_of(bytes));
    std::string text = "send to ";
    for (const NodeId id : to) text += to_string(id) + " ";
    write_down(text + std::string(conduct_.notes.back().text()));
  }
  void fetch(FetchRange range) override { write_down("fetch from " + to_string(range.first)); }
  void eject(Eject eject) override { write_down("eject: " + eject.reason); }
  void transfer_leadership(NodeId successor) override {
    write_down("transfer to " + to_string(successor));
  }
  void take_snapshot() override { write_down("take a snapshot"); }
  void warn(std::string text) override { write_down("warn: " + text); }

 private:
  template <class Value>
  Value& looked_at(Value& value) const {
    ++conduct_.calls;
    return value;
  }
  void write_down(const std::string& request) {
    ++conduct_.calls;
    conduct_.requests.push_back(std::to_string(now_.microseconds()) + " us: " + request);
  }
  void release(const std::string& verb, const EntryId& id) {
    write_down(verb + to_string(id));
    conduct_.released.push_back(id);
  }

  std::unique_ptr<StateMachine> state_;
  GenesisMap genesis_;
  ReplicaView view_;
  Timestamp now_{10'000'000};
  Prng prng_{1};
  std::vector<AppendRequest> appends_;
  std::vector<ReadRequest> reads_;
  mutable Conduct conduct_;
};

}  // namespace synod::testing
