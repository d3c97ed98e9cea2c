// What all parts of a replica share: options, the time of this step, random draws, and the outbox.
#pragma once

#include <algorithm>
#include <iterator>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include <synod/detail/recorded.hpp>
#include <synod/prng.hpp>
#include <synod/probe.hpp>
#include <synod/replica.hpp>

#include "base/thread_buffers.hpp"
#include "protocol/shared/electorate.hpp"
#include "protocol/shared/pace.hpp"
#include "protocol/shared/trust_limit.hpp"
#include "protocol/values/advice.hpp"

namespace synod::protocol {

// The approximate size of an entry in a message, without its payload.
inline constexpr std::uint64_t kEntryOverhead = 64;
inline std::uint64_t room_of(const Entry& entry) { return entry.payload.size() + kEntryOverhead; }

// The sender of a message.
struct Speaker {
  NodeId id;
  Incarnation incarnation;
  ClusterId cluster;     // As the sender claims.
  bool reached = false;  // This node called the address in its own list, and found `id` there.
};

template <class Kind>
inline constexpr bool kIsFrequent =
    std::is_same_v<Kind, Committed> || std::is_same_v<Kind, Directive> ||
    std::is_same_v<Kind, VoteReceived>;

// Which of the frequent events somebody wants: none, all but VoteReceived, or all.
enum class Listeners : std::uint8_t { kNone, kOfRounds, kOfAll };

// Gathers the replica's output until take_output(). Numbers the records, so that their writer can
// report when they are durable.
class Outbox {
 public:
  // Leaves at once.
  void send(std::vector<NodeId> to, Message&& message) {
    if (!to.empty()) with_room(output_.messages).emplace_back(std::move(to), std::move(message));
  }
  void send(NodeId to, Message&& message) {
    std::vector<NodeId> list = take_buffer<NodeId>();
    list.push_back(to);
    send(std::move(list), std::move(message));
  }
  // Asks for a sign of life: a node that votes answers any ReadQuery.
  void call(std::vector<NodeId> nodes) { send(std::move(nodes), ReadQuery{0}); }
  // Leaves when every record so far is durable.
  void send_after_records(std::vector<NodeId> to, Message&& message) {
    if (!to.empty()) output_.after_records.emplace_back(std::move(to), std::move(message));
  }
  void send_after_records(NodeId to, Message&& message) {
    send_after_records(std::vector<NodeId>{to}, std::move(message));
  }
  template <class Kind>
  void record(Kind&& record) {
    with_room(output_.records)
        .emplace_back(std::in_place_type<std::decay_t<Kind>>, std::forward<Kind>(record));
  }
  template <class Kind>
  void lazy_record(Kind record, Timestamp by) {
    if (SYNOD_BUGGIFY("outbox.lazy-record-at-once")) by = Timestamp();
    if (SYNOD_BUGGIFY("outbox.lazy-record-late")) by = by.after(std::chrono::seconds(1));
    with_room(output_.lazy_records).emplace_back(std::in_place_type<Kind>, std::move(record));
    if (by < output_.write_lazy_by) output_.write_lazy_by = by;
  }
  // The remaining records of this turn, with the snapshot of `round`, replace all earlier ones. The
  // node still writes the earlier records first, because it may never save the snapshot.
  void begin_checkpoint(RoundNum round) {
    std::vector<Record>& before = output_.lazy_records;
    // A mark above the snapshot is part of the checkpoint: the journal may have nothing below it.
    std::erase_if(before, [round](const Record& record) {
      const auto* const mark = std::get_if<CommitMarkRecord>(&record);
      return mark != nullptr && mark->round > round;
    });
    std::move(output_.records.begin(), output_.records.end(), std::back_inserter(before));
    output_.records.clear();
    output_.checkpoint = true;
    output_.checkpoint_round = round;
  }
  void save(SnapshotPart part) { output_.snapshot_part = std::move(part); }
  void read(SnapshotRead read) { output_.snapshot_reads.push_back(std::move(read)); }
  void event(Event&& event) { with_room(output_.events).push_back(std::move(event)); }
  // For those that come with each batch. Calls `make` only if somebody listens.
  template <class Make>
    requires kIsFrequent<std::invoke_result_t<Make>>
  void frequent_event(Make make) {
    using Kind = std::invoke_result_t<Make>;
    if (listeners_ >=
        (std::is_same_v<Kind, VoteReceived> ? Listeners::kOfAll : Listeners::kOfRounds))
      with_room(output_.events).emplace_back(std::in_place_type<Kind>, make());
  }
  void set_listeners(Listeners listeners) { listeners_ = listeners; }
  // The events Applied for the rounds of `run` from `first` to that of `detail`. If they are like
  // the round before (Learner::Plan), they join that one, unless the window has changed or another
  // event has come between them.
  void applied(const PlacedRun& run, RoundNum first, bool is_alike, AppliedRun::Detail&& detail,
               std::optional<SkipReason> skipped, std::uint64_t concurrency) {
    if (!is_alike || applied_.back().concurrency != concurrency ||
        applied_.back().events_before != output_.events.size()) {
      with_room(applied_).push_back(
          {run, first, first, skipped, concurrency, {}, output_.events.size()});
    }
    applied_.back().end = detail.round.next();
    if (!detail.is_empty()) with_room(applied_.back().details).push_back(std::move(detail));
  }

  // The records of this turn are durable once Written reaches this number.
  [[nodiscard]] std::uint64_t sequence() const { return taken_ + 1; }
  [[nodiscard]] bool has_records() const { return !output_.records.empty(); }
  // Of the messages, records and events of this turn.
  [[nodiscard]] std::size_t count() const {
    return output_.messages.size() + output_.after_records.size() + output_.records.size() +
           output_.lazy_records.size() + output_.events.size() + applied_.size();
  }

  [[nodiscard]] bool is_empty() const {
    return output_.messages.empty() && output_.after_records.empty() && output_.records.empty() &&
           output_.lazy_records.empty() && output_.events.empty() && applied_.empty();
  }

  // Field by field: a swap of the whole costs a small turn a twentieth of its time.
  void take(Output& output) {
    auto& [messages, records, sequence, after_records, lazy_records, write_lazy_by, checkpoint,
           checkpoint_round, snapshot_part, snapshot_reads, held_snapshot, at_gate, events] =
        output;
    take_records(output);
    hand_over(output_.messages, messages);
    hand_over(output_.snapshot_reads, snapshot_reads);
    hand_over(output_.events, events);
    checkpoint = std::exchange(output_.checkpoint, false);
    checkpoint_round = std::exchange(output_.checkpoint_round, RoundNum(0));
    snapshot_part.reset();
    if (output_.snapshot_part.has_value()) snapshot_part.swap(output_.snapshot_part);
    held_snapshot.reset();
    at_gate = SnapshotAtGate::kNone;
  }
  // Whether the records may go ahead of the rest. No vote may overtake an earlier message, and a
  // checkpoint is one batch.
  [[nodiscard]] bool may_take_records() const {
    return has_records() && output_.messages.empty() && !output_.checkpoint;
  }
  // With the messages that wait for them.
  void take_records(Output& output) {
    if (!output_.records.empty() || !output_.lazy_records.empty()) ++taken_;
    hand_over(output_.records, output.records);
    hand_over(output_.after_records, output.after_records);
    hand_over(output_.lazy_records, output.lazy_records);
    output.sequence = taken_;
    output.write_lazy_by = std::exchange(output_.write_lazy_by, Timestamp::max());
  }
  void take(std::vector<AppliedRun>& applied) { hand_over(applied_, applied); }

 private:
  // A node that may rest begins most turns without buffers.
  template <class Item>
  static std::vector<Item>& with_room(std::vector<Item>& items) {
    if (items.capacity() == 0) [[unlikely]]
      make_room(items);
    return items;
  }
  template <class Item>
  [[gnu::noinline]] static void make_room(std::vector<Item>& items) {
    items = take_buffer<Item>();
    items.reserve(4);
  }
  // A node has emptied its output before.
  [[gnu::noinline]] static void discard(auto& items) { items.clear(); }
  // Both vectors keep their capacity.
  template <class Item>
  static void hand_over(std::vector<Item>& from, std::vector<Item>& to) {
    if (!to.empty()) discard(to);
    if (!from.empty()) to.swap(from);
  }

  Output output_;
  std::vector<AppliedRun> applied_;
  std::uint64_t taken_ = 0;
  Listeners listeners_ = Listeners::kOfAll;

  SYNOD_RECORDED(output_, applied_, taken_, listeners_);
};

struct Shared {
  explicit Shared(const ReplicaOptions& given, Timestamp start = Timestamp())
      : options(given), now(start), prng(given.seed) {}

  [[nodiscard]] std::vector<NodeId> without_self(std::vector<NodeId> nodes) const {
    std::erase(nodes, options.id);
    return nodes;
  }

  // `wait`, more or less: between three quarters and five quarters of it.
  [[nodiscard]] Duration jittered(Duration wait) {
    return prng.between(wait * 3 / 4, wait * 5 / 4);
  }
  // Doubles `wait` with every attempt, up to eight times, with jitter.
  [[nodiscard]] Duration backed_off(Duration wait, std::uint32_t attempts) {
    return jittered(wait * (1 << (attempts < 3 ? attempts : 3)));
  }

  // The same for a question whose answer usually takes `wait`. The pause is never longer than for
  // any other message, so a node goes on within a second when the link works again.
  [[nodiscard]] Duration before_repeat(Duration wait, std::uint32_t repeats) {
    // Slowdown may have stretched retransmit_after since `wait` was measured.
    if (options.repeats_slow_down) wait = std::max(wait, options.retransmit_after);
    return jittered(std::min(wait * (1 << std::min(repeats, 3u)), 8 * options.retransmit_after));
  }
  // How long to wait for the next answer if the last one `took` so long.
  [[nodiscard]] Duration wait_after(Duration took) const {
    return std::clamp(took * 3 / 2, options.retransmit_after, 4 * options.retransmit_after);
  }

  // The wait before a Prepare or a Propose is repeated. If a machine with many nodes is
  // overloaded, their copies must not add to the load.
  [[nodiscard]] Duration wait_for_votes() const {
    return options.repeats_slow_down ? pace.patience(options.retransmit_after)
                                     : options.retransmit_after;
  }

  // The pause between the beats of a leader, and of a node that is out of touch with its leader.
  [[nodiscard]] Duration beat() const {
    return std::min(options.quorum_timeout / 4, options.idle_interval);
  }
  // The same for a follower. Every member speaks at least once in an idle_interval.
  [[nodiscard]] Duration slow_beat() const {
    return std::min(options.quorum_timeout, options.idle_interval);
  }
  // Within four idle intervals: every node that runs speaks more often.
  [[nodiscard]] Timestamp lately() const { return now.after(-4 * options.idle_interval); }

  // Whether an operation of the disk that began then has taken too long to wait for it.
  [[nodiscard]] bool hangs(Timestamp began) const {
    return now.since(began) > 5 * options.quorum_timeout;
  }

  [[nodiscard]] bool is_void(RoundNum round) const {
    return std::ranges::binary_search(skips.voids, round);
  }
  // The lowest round above `applied` that the node has pledged not to apply; max() if none.
  [[nodiscard]] RoundNum first_pledged(RoundNum applied = RoundNum(0)) const {
    RoundNum first = RoundNum::max();
    for (const SkipAttempt& pledge : skips.pledges) {
      if (pledge.round > applied) first = std::min(first, pledge.round);
    }
    return first;
  }

  // Tells the decorations what the proposer of `coord` has asked of this node.
  void report_directive(DirectiveKind kind, RoundNum round, CoordNum coord) {
    outbox.frequent_event([&] { return Directive{kind, coord.proposer, round, coord, now}; });
  }

  ReplicaOptions options;
  VersionRange versions;  // That this program supports.
  Timestamp now;
  Prng prng;
  Outbox outbox;
  Pace pace;
  Assurances assurances;
  bool is_shut_down = false;  // The node gets no turn after this one.
  // The journal may have lost this node's votes up to this round (ADR 49). Only the replay sets it.
  RoundNum floor;
  bool is_on_disk = false;   // The state has a StateStore.
  bool state_hangs = false;  // It has worked on one batch for too long.
  SkipRecord skips;          // Only Voids changes it.
  TrustLimit trust_limit{options};

  SYNOD_RECORDED(options, versions, now, prng, outbox, pace, assurances, is_shut_down, floor,
                 is_on_disk, state_hangs, skips, trust_limit);
};

}  // namespace synod::protocol
