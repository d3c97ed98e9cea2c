// File: rehearsal.hpp
//
// Runs one seed with the user's state type. It supplies the nodes' states and the clients' entries,
// compares the states with each other, and compares the clients' results with the log. It reports
// violations by rule:
//   S1 equal rounds, equal states        S2 equal rounds, equal outcomes
//   S3 a restored snapshot is as good as the state that it was taken of
//   S4 no state is ejected, every entry and every state serialises
//   S5 the user's own rules              I11 clients' histories are linearizable, by rounds
//   S6 a state that gets ready for a waiting query notifies its topic
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <synod/detail/service/versioned_answer.hpp>
#include <synod/hash.hpp>
#include <synod/simulation/check_options.hpp>
#include <synod/simulation/detail/applying.hpp>
#include <synod/simulation/detail/check_seeds.hpp>
#include <synod/simulation/detail/checked_entries.hpp>
#include <synod/simulation/detail/client_history.hpp>
#include <synod/simulation/detail/notify_check.hpp>
#include <synod/simulation/detail/probed_state.hpp>
#include <synod/simulation/detail/restored_copy.hpp>
#include <synod/simulation/detail/round_order.hpp>
#include <synod/simulation/detail/state_ledger.hpp>
#include <synod/state_source.hpp>

namespace synod::simulation {

template <class S>
class Rehearsal final : public StateObserver, private ProbedState<S>::Watcher {
 public:
  using Outcome = OutcomeValue<S>;

  // `options` must outlive this object. So must `newest`, which gets each state of a node.
  Rehearsal(const CheckOptions<S>& options, std::uint64_t seed, StateSource* newest = nullptr)
      : options_(options),
        newest_(newest),
        prng_(mix(seed)),
        entries_prng_(prng_.fork()),
        reads_(prng_.fork()) {}

  // --- Observer ---
  std::unique_ptr<StateMachine> make_state(NodeId node) override {
    typename ProbedState<S>::Watcher& watcher = *this;
    auto state = std::make_unique<ProbedState<S>>(node, fresh_state(), options_.state, watcher,
                                                  prng_.fork());
    probes_[node] = {.state = state.get()};
    if (newest_ != nullptr) *newest_ = StateSource::held_by<S>(state->adapter());
    return state;
  }
  Entry make_entry(std::uint64_t /*number*/) override {
    return next_entry(options_.entries, entries_prng_, this->checker());
  }
  [[nodiscard]] std::string describe(const Entry& entry) const override {
    return describe_entry<S>(entry);
  }
  void on_append(const ClientCall& call, const Entry& entry) override {
    clients_.append_begins(call.client, call.number, entry.id);
  }
  void on_append_answer(const ClientCall& call, const Entry& /*entry*/,
                        const absl::StatusOr<AppendReceipt>& result) override {
    clients_.append_ends(call.number, result);
    if (!result.ok()) return;
    std::optional<Outcome> outcome = probes_.at(call.node).state->adapter().take(result->round);
    if (result->kept_outcome) {
      outcome = StateAdapter<S>::decode_outcome(*result->kept_outcome);
    }
    if (outcome) answers_.insert_or_assign(result->id, *std::move(outcome));
  }
  void on_read(const ClientCall& call) override { clients_.read_begins(call.client); }
  void on_read_answer(const ClientCall& call, RoundNum applied) override {
    ClientHistory::Read& read = clients_.read_ends(call.client, call.node, applied);
    read.seed = reads_.next();
    const S* const state = probes_.at(call.node).state->adapter().state();
    if (options_.read && state != nullptr) read.text = options_.read(*state, read.seed);
  }
  void finish() override {
    if (const auto& genesis = this->checker().genesis()) first_version_ = genesis->version.state;
    check_order();
    if (!this->is_broken()) report(replay_log());
  }
  [[nodiscard]] HistoryCounts counts() const override { return counted_; }

  // --- StateObserver ---
  [[nodiscard]] StateCounts compared() const override {
    StateCounts counts = counts_;
    counts.states = ledger_.compared();
    return counts;
  }
  [[nodiscard]] std::optional<std::string> replay_log() override;

 private:
  struct Probe {
    ProbedState<S>* state = nullptr;  // Null: the node is down.
    std::unique_ptr<RestoredCopy<S>> copy = nullptr;
    RoundNum applied = RoundNum();
    bool loaded = false;        // The node has loaded a snapshot since its start.
    bool knows_applied = true;  // False from a snapshot to the next round.
  };
  struct LogRound {
    bool known = false;
    NodeId node;  // The first to settle it.
    Entry entry;
    std::optional<SkipReason> skipped;
    std::optional<Outcome> outcome;
  };

  void broken(const std::string& rule, const std::string& text) {
    this->checker().violation(rule, text);
  }
  [[nodiscard]] static std::string name(NodeId node) {
    return node == NodeId() ? "a replay of the log" : "node " + to_string(node);
  }
  // "r17 (add 5)".
  [[nodiscard]] std::string name(RoundNum round, const LogRound& settled) const {
    const std::string what = settled.skipped ? "nothing for the state" : describe(settled.entry);
    return "r" + to_string(round) + " (" + what + ")";
  }
  // For adapter_of().
  [[nodiscard]] std::unique_ptr<S> fresh_state() {
    [[maybe_unused]] const auto pattern = static_cast<std::byte>(prng_.next());
    if constexpr (std::is_default_constructible_v<S>) {
      return options_.state ? options_.state() : make_in_used_memory<S>(pattern);
    }
    return nullptr;
  }
  LogRound& at(RoundNum round) {
    if (log_.size() <= round.value()) log_.resize(round.value() + 1);
    return log_[round.value()];
  }

  // --- ProbedState::Watcher ---
  void on_settled(ProbedState<S>& state, RoundNum round, const Entry& entry,
                  std::optional<SkipReason> skipped,
                  const std::optional<Outcome>& outcome) override {
    if (this->is_broken()) return;
    Probe& probe = probes_.at(state.node());
    probe.applied = round;
    probe.knows_applied = true;
    LogRound& settled = at(round);
    const bool is_first = !settled.known;
    if (is_first) settled = {true, state.node(), entry, skipped, outcome};
    if (state.adapter().state() == nullptr) {
      return broken("S4", name(state.node()) + " in " + name(round, settled) +
                              ": skip() or another function of the state threw");
    }
    const bool due = ledger_.is_due(state.node(), round);
    Bytes snapshot;
    if (due && !save_whole(state, snapshot)) {
      return broken("S4", name(state.node()) + " after " + name(round, settled) +
                              ": the state does not serialise: " +
                              std::string(state.adapter().snapshot_failure()));
    }
    // Check the copies first, because they give the most precise diagnosis.
    run_copy(probe, round, outcome, due ? &snapshot : nullptr);
    if (!is_first) report(compare_outcome(state.node(), round, settled, outcome));
    report(compare_state(state.node(), round, state.adapter(), due ? &snapshot : nullptr));
    follow_rules(probe, round);
  }
  void on_ejected(ProbedState<S>& state, RoundNum round, const Entry& entry,
                  const std::string& reason) override {
    probes_.at(state.node()).copy.reset();
    broken("S4", name(state.node()) + " ejected its state in r" + to_string(round) + " (" +
                     describe(entry) + "): " + reason);
  }
  void on_loaded(ProbedState<S>& state, bool loaded) override {
    Probe& probe = probes_.at(state.node());
    probe.copy.reset();
    probe.loaded = true;
    probe.knows_applied = false;
    ++counts_.snapshots;
    if (!loaded) broken("S3", name(state.node()) + " cannot load a snapshot that a node saved");
  }
  void on_gone(ProbedState<S>& state) override {
    Probe& probe = probes_.at(state.node());
    if (probe.state == &state) probe = {};
  }

  // A complaint that begins with its rule.
  void report(const Complaint& complaint) {
    if (!complaint) return;
    const std::size_t colon = complaint->find(": ");
    broken(complaint->substr(0, colon), complaint->substr(colon + 2));
  }

  // S2. `node` is 0 for the replay.
  [[nodiscard]] Complaint compare_outcome(NodeId node, RoundNum round, const LogRound& settled,
                                          const std::optional<Outcome>& outcome) {
    if (!outcome || !settled.outcome) return std::nullopt;
    if constexpr (Comparable<Outcome>) ++counts_.outcomes;
    if (same_values(*outcome, *settled.outcome)) return std::nullopt;
    return "S2: the outcome of " + name(round, settled) + " is " + text_of(*outcome) + " at " +
           name(node) + " and was " + text_of(*settled.outcome) + " at " + name(settled.node) +
           history_of(node);
  }

  // S1. `snapshot` is null if the ledger skips this round.
  [[nodiscard]] Complaint compare_state(NodeId node, RoundNum round, const StateAdapter<S>& adapter,
                                        const Bytes* snapshot) {
    if (const std::optional<std::uint64_t> digest = adapter.digest()) {
      const std::optional<NodeId> other = ledger_.enter_digest(node, round, *digest);
      if (other) return different_state(node, round, *other, "another digest()");
    } else if (HasDigest<S>) {
      return "S4: " + name(node) + " after " + name(round, at(round)) + ": digest() threw";
    }
    if (snapshot == nullptr) return std::nullopt;
    const StateLedger::Look* const first = ledger_.enter(node, round, *snapshot);
    if (first == nullptr) return std::nullopt;
    if (maybe_equal(*adapter.state(), first->bytes)) {
      ledger_.agree(node, round);
      return std::nullopt;
    }
    std::string what = "another state";
    if (!first->bytes.empty()) {
      what += " (snapshots differ " + first_difference(*snapshot, first->bytes) + ")";
    }
    if constexpr (!std::equality_comparable<S>) what += kUnorderedHint;
    return different_state(node, round, first->node, what);
  }
  static constexpr const char* kUnorderedHint =
      " (if that is only the order of an unordered container, give the state an operator==)";

  // Equal states (by operator==) may have different snapshots. A snapshot that the ledger has
  // dropped counts as equal.
  [[nodiscard]] bool maybe_equal(const S& state, const Bytes& other) const {
    if constexpr (std::equality_comparable<S>) {
      StateAdapter<S> loaded = adapter_of<S>(nullptr, options_.state);
      return other.empty() || (load_whole(loaded, other) && state == *loaded.state());
    } else {
      return false;
    }
  }
  [[nodiscard]] std::string different_state(NodeId node, RoundNum round, NodeId other,
                                            const std::string& what) {
    const RoundNum agreed = ledger_.agreed(node);
    std::string text = "S1: after " + name(round, at(round)) + " " + name(node) + " has " + what +
                       " than " + name(other) + " had after it; ";
    text += agreed == RoundNum() ? "they were never seen to be alike"
                                 : "alike last after r" + to_string(agreed);
    return text + history_of(node);
  }
  // A note for the report if the node has loaded a snapshot.
  [[nodiscard]] std::string history_of(NodeId node) const {
    const auto probe = probes_.find(node);
    const bool loaded = probe != probes_.end() && probe->second.loaded;
    return loaded ? "; " + name(node) + " had loaded a snapshot" : "";
  }

  // S3.
  void run_copy(Probe& probe, RoundNum round, const std::optional<Outcome>& outcome,
                const Bytes* snapshot) {
    StateAdapter<S>& original = probe.state->adapter();
    const LogRound& settled = at(round);
    const bool is_new = probe.copy == nullptr;
    if (is_new) {
      if (snapshot == nullptr || prng_.below(4) != 0) return;
      ++counts_.copies;
      probe.copy =
          std::make_unique<RestoredCopy<S>>(*original.state(), *snapshot, round, options_.state);
    } else if (settled.skipped) {
      probe.copy->skip(round, settled.entry, *settled.skipped);
    } else {
      const Applying applying(round, settled.entry);
      probe.copy->apply(round, settled.entry);
    }
    const std::optional<CopyDifference> found = probe.copy->difference(
        original, round, is_new ? std::nullopt : outcome, snapshot, options_.read);
    if (found) {
      broken(found->rule,
             name(probe.state->node()) + ", " + name(round, settled) + ": " + found->text);
    }
    if (probe.copy->is_over(round)) probe.copy.reset();
  }

  // S5.
  void follow_rules(const Probe& probe, RoundNum round) {
    const auto follow = [&](const char* rule, const auto& ask) {
      Complaint complaint;
      const std::string failure = adapter::caught(rule, [&] { complaint = ask(); });
      if (!failure.empty()) complaint = failure;
      if (!complaint) return;
      broken("S5", std::string(rule) + " at " + name(probe.state->node()) + " after " +
                       name(round, at(round)) + ": " + *complaint);
    };
    const S& state = *probe.state->adapter().state();
    if (options_.invariant) follow("the invariant", [&] { return options_.invariant(state); });
    if constexpr (AnswersBytesFromMemory<S>) {
      const StateVersion version = probe.state->version();
      if (options_.queries) follow("a query", [&] { return judge_answer(state, version, round); });
    }
    if (!options_.across_nodes) return;
    std::vector<NodeState<S>> states;
    for (const auto& [node, each] : probes_) {
      const S* const there = each.state != nullptr ? each.state->adapter().state() : nullptr;
      if (there != nullptr && each.knows_applied) states.push_back({node, each.applied, *there});
    }
    follow("the rule across nodes", [&] { return options_.across_nodes(states); });
  }

  [[nodiscard]] Complaint judge_answer(const S& state, StateVersion version, RoundNum round) const {
    Prng prng(round.value());
    const typename S::Query query = options_.queries(prng);
    Bytes asked;
    if (write_value(query, asked) > version || version_needed_by_query<S>(query) > version)
      return std::nullopt;
    const Caller caller = draw_caller(prng);
    if constexpr (LetsQueriesWait<S>) {
      if (call_waits_for(state, caller, query).has_value()) return std::nullopt;
    }
    Bytes bytes;
    const auto encode = [&](const auto& answer) {
      return encode_answer<S>(answer, version, bytes);
    };
    const std::string refusal = with_answer(state, caller, query, encode);
    return refusal.empty() ? Complaint() : Complaint(refusal);
  }

  void check_order();
  [[nodiscard]] Complaint compare_reads(RoundNum round, const S& state,
                                        const std::vector<const ClientHistory::Read*>& reads) const;

  const CheckOptions<S>& options_;
  StateSource* newest_;
  Prng prng_;
  Prng entries_prng_;
  Prng reads_;
  std::vector<LogRound> log_;  // By round.
  StateVersion first_version_ = 0;
  StateLedger ledger_;
  StateCounts counts_;
  std::map<NodeId, Probe> probes_;

  ClientHistory clients_;
  std::map<EntryId, Outcome> answers_;  // The outcomes that clients received.
  HistoryCounts counted_;
};

// I11: the log is the order.
template <class S>
void Rehearsal<S>::check_order() {
  std::map<EntryId, RoundNum> effects;
  for (std::size_t i = 0; i < log_.size(); ++i) {
    if (log_[i].known && !log_[i].skipped) effects.emplace(log_[i].entry.id, RoundNum(i));
  }
  std::vector<RoundPlace> places;
  std::vector<std::string> names;
  for (const ClientHistory::Append& append : clients_.appends()) {
    const auto effect = effects.find(append.id);
    if (effect == effects.end()) continue;
    places.push_back({effect->second, false, append.invoked, append.returned});
    names.push_back("the append of client " + std::to_string(append.client) + " in " +
                    name(effect->second, log_[effect->second.value()]));
  }
  for (const ClientHistory::Read& read : clients_.reads()) {
    places.push_back({read.applied, true, read.invoked, read.returned});
    names.push_back("the read of client " + std::to_string(read.client) + " at " + name(read.node) +
                    " after r" + to_string(read.applied));
  }
  counted_ = {1, places.size()};
  if (const std::optional<RoundOrderFault> fault = find_disorder(places)) {
    broken("I11", names[fault->first] + " had returned before " + names[fault->second] +
                      " was requested, but comes after it in the log");
  }
}

// Each read after `round` must have returned the same text as a read of `state`.
template <class S>
Complaint Rehearsal<S>::compare_reads(RoundNum round, const S& state,
                                      const std::vector<const ClientHistory::Read*>& reads) const {
  for (const ClientHistory::Read* const read : reads) {
    const std::string text = options_.read(state, read->seed);
    if (text == read->text) continue;
    return "I11: client " + std::to_string(read->client) + " read " + read->text + " at " +
           name(read->node) + " after r" + to_string(round) + ", where " + name(NodeId()) +
           " reads " + text + history_of(read->node);
  }
  return std::nullopt;
}

template <class S>
std::optional<std::string> Rehearsal<S>::replay_log() {
  std::map<RoundNum, std::vector<const ClientHistory::Read*>> reads;
  for (const ClientHistory::Read& read : clients_.reads()) {
    if (options_.read) reads[read.applied].push_back(&read);
  }
  StateAdapter<S> replay = adapter_of(fresh_state(), options_.state);
  replay.set_version(first_version_);
  NotifyCheck<S> waiting(options_.queries);
  replay.set_topic_listener(&waiting);
  if (replay.state() != nullptr) (void)waiting.after_round(replay);
  std::optional<Outcome> outcome;
  replay.on_applied([&](const AppliedEffect<S>& effect) { outcome = effect.outcome; });
  for (std::size_t i = 1; i < log_.size(); ++i) {
    const RoundNum round(i);
    const LogRound& settled = log_[i];
    if (!settled.known) break;
    outcome.reset();
    if (settled.skipped) {
      replay.skip(round, settled.entry, *settled.skipped);
    } else {
      const Applying applying(round, settled.entry);
      (void)replay.apply(round, settled.entry);
    }
    if (replay.state() == nullptr)
      return "S4: a replay of the log lost its state in r" + to_string(round);
    Complaint found = compare_outcome(NodeId(), round, settled, outcome);
    const auto answer = answers_.find(settled.entry.id);
    if (!found && answer != answers_.end() && !settled.skipped && outcome &&
        !same_values(answer->second, *outcome) &&
        !same_values(answer->second, as_known_at(replay.version(), *outcome))) {
      found = "I11: a client was told " + text_of(answer->second) + " for " + name(round, settled) +
              ", where a replay of the log gives " + text_of(*outcome);
    }
    Bytes snapshot;
    const bool due = ledger_.is_due(NodeId(), round) && save_whole(replay, snapshot);
    if (!found) found = compare_state(NodeId(), round, replay, due ? &snapshot : nullptr);
    if (!found && reads.contains(round))
      found = compare_reads(round, *replay.state(), reads[round]);
    if (found) return found;
    if (const Complaint missed = waiting.after_round(replay))
      return "S6: after " + name(round, settled) + " " + *missed;
  }
  return std::nullopt;
}

}  // namespace synod::simulation
