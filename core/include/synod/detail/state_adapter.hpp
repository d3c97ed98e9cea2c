// File: state_adapter.hpp
//
// Adapts an application's typed state to the core's byte-level StateMachine. The adapter catches
// all exceptions from the state's functions.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <synod/detail/component_set.hpp>
#include <synod/detail/old_data/id_memory.hpp>
#include <synod/detail/old_data/labelled_entry.hpp>
#include <synod/detail/outcomes/outcome_hash.hpp>
#include <synod/detail/snapshot_trial.hpp>
#include <synod/detail/state_calls.hpp>
#include <synod/detail/whereabouts.hpp>
#include <synod/hash.hpp>
#include <synod/state.hpp>
#include <synod/state_arguments.hpp>
#include <synod/state_machine.hpp>

namespace synod {

class DiskMachine;  // synod/detail/disk_machine.hpp

// On the node's thread, like everything that it calls. A state whose function threw is poisoned: it
// may have stopped half-way, so it is not saved, and the node drops it.
template <class S>
class StateAdapter final : public StateMachine {
 public:
  using Outcome = OutcomeValue<S>;
  using Observer = std::function<void(const AppliedEffect<S>&)>;

  explicit StateAdapter(std::unique_ptr<S> state)
      : make_(arguments().template maker<S>()), was_given_state_(true) {
    adopt(std::move(state));
  }
  // A template, so that `nullptr` and `{}` still mean a pointer.
  template <std::same_as<StateMaker<S>> Maker>
  explicit StateAdapter(Maker make) : make_(std::move(make)) {
    ComponentCensus census;
    adopt(make_());
    if (state_ != nullptr) poison(census.omission_in(*state_));
  }

  // --- StateMachine ---
  ApplyResult apply(RoundNum round, const Entry& entry) override {
    return apply_run(round, {&entry, 1}).result;
  }
  RunApplied apply_run(RoundNum first, std::span<const Entry> entries) override {
    const ThreadMark mark(watched_, StallPlace::kApply, first.value());
    for (std::size_t place = 0; place < entries.size(); ++place) {
      const RoundNum round = first.plus(place);
      if (place > 0) mark.move_to(StallPlace::kApply, round.value());
      if (ApplyResult result = try_to_apply(round, entries[place]); result.ejected) {
        poisoned_ = result.reason;
        failed_in_ = std::max(failed_in_, round);
        return {place, std::move(result)};
      }
      if (sums_ != nullptr) sums_->add(round, hash_outcome());
      if (!watchers_.empty()) tell_watchers();
    }
    return {entries.size(), {}};
  }
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override {
    const ThreadMark mark(watched_, StallPlace::kApply, round.value());
    applied_ = round;
    if (sums_ != nullptr) sums_->add(round, 0);
    if (ids_.is_used()) ids_.forget_before(round);
    host_.clock.read_if_stamp(entry);
    if (reason == SkipReason::kTime && usable()) {
      poison(adapter::caught("a component", [&] {
        components_.pass(round, entry);
        adapter::let_components_tell(*state_);
      }));
    }
    if (reason == SkipReason::kTime && usable()) {
      const ApplyContext context{round, {}, version_, ApplyLink(host_)};
      poison(adapter::caught("wake_at() or on_time()", [&] {
        adapter::pass_time(*state_, *local_, context, host_.clock, entry);
      }));
    }
    skip_in_state(round);
    tell_watchers();
  }
  std::shared_ptr<const Cluster> cluster() const override {
    std::shared_ptr<const Cluster> cluster = components_.cluster();
    if constexpr (HasCluster<S>) {
      if (usable() && cluster == nullptr) {
        const ThreadMark mark(watched_, StallPlace::kApply, applied_.value());
        poison(adapter::caught("cluster()", [&] { cluster = state_->cluster(); }));
      }
    }
    return cluster;
  }
  bool may_change_members() const override { return may_change_members_ || members_.is_shown(); }
  bool has_fixed_window() const override {
    return !HasComponents<S> && !HasCluster<S> && !HasConcurrency<S> && !HasSkip<S> &&
           !members_.is_used();
  }

  std::uint64_t concurrency() const override {
    if constexpr (HasComponents<S>) {
      if (const auto rounds = components_.concurrency()) return *rounds;
    }
    if constexpr (HasConcurrency<S>) {
      if (usable()) {
        const ThreadMark mark(watched_, StallPlace::kApply, applied_.value());
        poison(adapter::caught("concurrency()", [&] { concurrency_ = state_->concurrency(); }));
      }
      concurrency_ = std::max<std::uint64_t>(concurrency_, 1);
    }
    return concurrency_;
  }
  const Component* component(ComponentTag tag) const override {
    return state() != nullptr ? members_.if_shown(components_.find(tag)) : nullptr;
  }
  Duration shortest_timeout() const override {
    const Duration shortest = components_.shortest_timeout();
    if (!(HasWakeAt<S> || reads_time()) || !usable()) return shortest;
    return std::min(shortest, adapter::timeout_of_clock(*state_, host_.clock));
  }
  bool reads_time() const override { return host_.clock.runs(); }
  bool reads_date() const override {
    return requires { requires S::kUsesDate; };
  }
  void set_topic_listener(TopicListener* listener) override { host_.listener = listener; }
  std::string_view fault() const override { return poisoned_; }
  bool save(Bytes& out) const override {
    if (!usable()) {
      return false;
    }
    if (avoids(StallPlace::kSave)) {
      snapshot_failure_ = "the process has died twice while it saved the state";
      return false;
    }
    const ThreadMark mark(watched_, StallPlace::kSave);
    const std::size_t before = out.size();
    snapshot_failure_ = adapter::caught("serialising the state", [&] {
      const Bytes components = components_.save(&host_.clock);
      ByteWriter writer(out);
      if (ids_.is_used()) {
        writer.u8(old_data::kFormatWithIds);
        ids_.save(writer);
      }
      writer.u8(components.empty() ? kFormat : kFormatWithComponents);
      writer.raw(components);
      if constexpr (Serializable<S>) write_value(*state_, out, version_);
      if constexpr (HasPieces<S>) trial_.keep_rest(std::span(out).subspan(before));
    });
    if (snapshot_failure_.empty() && !HasPieces<S>)
      snapshot_failure_ = trial_.try_whole(std::span(out).subspan(before), spare_maker());
    return snapshot_failure_.empty();
  }
  std::unique_ptr<FrozenState> freeze() override {
    if constexpr (HasPieces<S>) {
      if (!usable()) return nullptr;
      const ThreadMark mark(watched_, StallPlace::kSave);
      return trial_.try_pieces(
          std::make_unique<adapter::FrozenPieces<S>>(*state_, version_, snapshot_failure_),
          spare_maker(), std::bind_front(adapter::why_piece_does_not_decode<S>, version_), watched_,
          snapshot_failure_);
    }
    return nullptr;
  }
  bool load_piece([[maybe_unused]] std::span<const std::byte> bytes) override {
    const ThreadMark mark(watched_, StallPlace::kLoad);
    snapshot_failure_ = "it was saved in pieces, but the state has no restore()";
    if constexpr (HasPieces<S>) {
      std::string undecoded;
      snapshot_failure_ = adapter::caught("restore()", [&] {
        if (loading_ == nullptr) loading_ = make_();
        typename S::Piece piece{};
        undecoded = decode_value(bytes, piece, version_);
        if (undecoded.empty()) loading_->restore(std::move(piece));
      });
      snapshot_failure_ += undecoded;
    }
    if (!snapshot_failure_.empty()) drop();
    return snapshot_failure_.empty();
  }
  bool load(std::span<const std::byte> bytes) override {
    const ThreadMark mark(watched_, StallPlace::kLoad);
    std::unique_ptr<S> fresh = std::move(loading_);
    drop();
    std::string undecoded;
    snapshot_failure_ = adapter::caught("loading the state", [&] {
      if (fresh == nullptr) fresh = make_();
      undecoded = decode_state(bytes, fresh);
      if constexpr (HasOnLoaded<S>) {
        if (undecoded.empty() && local_.has_value()) std::as_const(*fresh).on_loaded(*local_);
      }
    });
    snapshot_failure_ += undecoded;
    if (snapshot_failure_.empty()) adopt(std::move(fresh));
    tell_watchers();
    host_.notify(QueryTopic::all());
    return state_ != nullptr;
  }
  std::string_view snapshot_failure() const override { return snapshot_failure_; }
  void drop() override {
    adopt(nullptr);
    loading_.reset();
    ids_.clear();
    members_.clear();
    host_.clock = {};
    poisoned_.clear();
    if (sums_ != nullptr) sums_->clear();
  }
  void set_snapshot_round(RoundNum round) override { applied_ = round; }
  bool reset() override {
    drop();
    if (was_given_state_) return false;
    applied_ = RoundNum(0);
    version_ = versions_of<S>().oldest.state;
    const auto make = [&] {
      adopt(make_());
      if constexpr (HasOnLoaded<S>) std::as_const(*state_).on_loaded(*local_);
    };
    return adapter::caught("the state's constructor", make).empty();
  }
  void set_watched(WatchedNode* node) override { watched_ = node; }
  void set_trial_bytes_max(std::uint64_t bytes) override { trial_.set_limit(bytes); }
  bool may_save_slowly() const override {
    return !HasPieces<S> && !(std::is_trivially_copyable_v<S> && sizeof(S) < (1u << 20));
  }
  void set_piece_timer(const std::function<bool()>& has_time) override {
    trial_.set_timer(has_time);
  }

  VersionRange versions() const override { return versions_of<S>(); }
  void set_version(StateVersion version) override {
    upgrade(version);
    version_ = version;
  }
  StateVersion version() const override { return version_; }

  void keep_outcomes_of(const OriginId& origin) override { own_ = origin; }
  void keep_outcomes_of_stream(const OriginId& origin, bool keeps) override {
    keeps ? (void)streams_.insert(origin) : (void)streams_.erase(origin);
  }
  bool save_outcome(Bytes& out) override {
    bool saved = false;
    if constexpr (KeepsOutcomes<S>) {
      const Outcome* const last = last_outcome();
      const std::string failure = adapter::caught("saving an outcome", [&] {
        saved = last != nullptr && encode_value(*last, out, version_);
      });
      saved = saved && failure.empty();
    }
    return saved;
  }
  void sum_outcomes() override {
    if (sums_ == nullptr) sums_ = std::make_unique<OutcomeSums>();
  }
  const OutcomeSums* outcome_sums() const override { return sums_.get(); }
  std::uint64_t hash_outcome() override {
    const Outcome* const last = last_outcome();
    return last != nullptr ? adapter::hash_of_typed<S>(*last, version_) : 0;
  }
  bool has_digest() const override { return HasDigest<S> || DigestsDatabase<S>; }
  std::optional<std::uint64_t> digest() const override {
    std::optional<std::uint64_t> digest;
    if constexpr (HasDigest<S> || DigestsDatabase<S>) {
      // Do not poison the state: all nodes take a digest in the same round, so all would fail.
      if (!usable() || avoids(StallPlace::kDigest)) return digest;
      const ThreadMark mark(watched_, StallPlace::kDigest);
      (void)adapter::caught("digest()", [&] {
        const Bytes components = components_.save(&host_.clock);
        digest = digest_of_state() ^ (components.empty() ? 0 : fingerprint(components));
      });
    }
    return digest;
  }

  // --- What the typed node asks for ---
  // The outcome of this node's entry in `round`; those of earlier rounds are dropped. Requires:
  // rounds only rise.
  [[nodiscard]] std::optional<Outcome> take(RoundNum round) {
    std::optional<Outcome> outcome;
    while (!outcomes_.empty() && outcomes_.front().first <= round) {
      if (outcomes_.front().first == round) outcome.emplace(std::move(outcomes_.front().second));
      outcomes_.pop_front();
    }
    return outcome;
  }
  // Decodes an outcome that save_outcome() wrote on any node.
  [[nodiscard]] static std::optional<Outcome> decode_outcome(const Payload& bytes) {
    std::optional<Outcome> outcome;
    if constexpr (KeepsOutcomes<S>) {
      outcome.emplace();
      if (!decode_value(bytes.bytes(), *outcome).empty()) outcome.reset();
    }
    return outcome;
  }
  // Null if there is no usable state, or only an earlier one than callers have seen.
  [[nodiscard]] const S* state() const {
    return usable() && applied_.next() >= failed_in_ ? state_.get() : nullptr;
  }
  void on_applied(Observer observer) { observers_.push_back(std::move(observer)); }
  // Calls `watcher` now, after each round, and whenever a snapshot replaces the state. It must not
  // throw.
  void watch(std::function<void(const S&)> watcher) {
    watchers_.push_back(std::move(watcher));
    tell_watchers();
  }
  [[nodiscard]] typename LocalOf<S>::Type& local() { return *local_; }
  // Lets decorations change the members, whatever the state holds. Call it before the start.
  void offer_members() { members_.offer(); }
  // For the marks of reads; may be null.
  [[nodiscard]] WatchedNode* watched() const { return watched_; }

  // --- For a state on disk (synod/detail/disk_state.hpp) ---
  // Null unless this is the mirror.
  [[nodiscard]] DiskMachine* disk() const { return disk_; }
  void set_disk(DiskMachine* disk) { disk_ = disk; }
  // Does what apply() does with the outcome of an entry.
  void echo(RoundNum round, const Entry& entry, const Payload& bytes) {
    const bool is_own = owns(entry.id.origin);
    if (!is_own && observers_.empty()) return;
    std::optional<Outcome> outcome = decode_outcome(bytes);
    DecodedEntryOf<S> typed{};
    if (!outcome.has_value() || !usable()) return;
    if (!observers_.empty() && !decode_value(entry.content(), typed).empty()) return;
    keep({round, entry.id, version_}, is_own, typed, *std::move(outcome));
  }
  // Imports a state in memory, with its components. Returns why it failed.
  template <class Previous>
  [[nodiscard]] std::string take_over(StateAdapter<Previous>& previous) {
    std::string failure;
    const std::string thrown = adapter::caught("import()", [&] {
      const Bytes components = previous.components_.save(&previous.host_.clock);
      ByteReader reader(components);
      if (!components.empty()) failure = components_.load(reader, &host_.clock);
      if (failure.empty()) state_->import(*previous.state(), **local_);
    });
    if (previous.ids_.is_used())
      failure += "the log has entries of release 0.1, with ids of their own";
    return failure + thrown;
  }

 private:
  template <class>
  friend class StateAdapter;

  static constexpr std::uint8_t kFormat = 1;
  static constexpr std::uint8_t kFormatWithComponents = 2;

  // A spare adapter only loads a snapshot on trial. It has no Local, because a node has one.
  StateAdapter(StateMaker<S> make, StateVersion version)
      : make_(std::move(make)), local_(std::nullopt), version_(version) {}
  [[nodiscard]] adapter::SnapshotTrial::MakeSpare spare_maker() const {
    return [this] { return std::unique_ptr<StateMachine>(new StateAdapter(make_, version_)); };
  }
  // The mirror of a state on disk saves only fields that its writer has saved before.
  [[nodiscard]] bool avoids(StallPlace kind) const {
    return watched_ != nullptr && disk_ == nullptr && watched_->avoids(kind);
  }

  // Returns why the bytes do not decode; empty if they do.
  [[nodiscard]] std::string decode_state(std::span<const std::byte> bytes,
                                         std::unique_ptr<S>& state) {
    ByteReader reader(bytes);
    std::uint8_t format = reader.u8();
    const bool is_migrated = format == old_data::kFormatMigrated;
    if (is_migrated || format == old_data::kFormatWithIds) {
      if (!ids_.load(reader)) return "its table of remembered ids is damaged";
      format = reader.u8();
    }
    if (format != kFormat && format != kFormatWithComponents)
      return "its format version is not supported";
    if (is_migrated && format == kFormat) return decode_migrated(reader, state);
    return decode_content(reader, format == kFormatWithComponents, *state);
  }
  // Release 0.1 did not mark whether a list of components precedes the fields, and the state may
  // have gained components since. So the bytes decide: there is a list if they decode with one.
  [[nodiscard]] std::string decode_migrated(ByteReader reader, std::unique_ptr<S>& state) {
    if (!adapter::components_of(state.get()).may_be_listed_in(reader))
      return decode_content(reader, /*has_list=*/false, *state);
    const std::string failure = decode_content(reader, /*has_list=*/true, *state);
    if (failure.empty()) return "";
    state.reset();
    state = make_();
    return decode_content(reader, /*has_list=*/false, *state).empty() ? "" : failure;
  }
  [[nodiscard]] std::string decode_content(ByteReader reader, bool has_list, S& state) {
    std::string failure =
        has_list ? components_with_members(&state).load(reader, &host_.clock) : "";
    if (!failure.empty()) return failure;
    if constexpr (Serializable<S>) return decode_value(reader.raw(reader.left()), state, version_);
    return reader.left() == 0 ? "" : "it has fields, but the state has no serialize()";
  }
  [[nodiscard]] std::uint64_t digest_of_state() const {
    if constexpr (DigestsDatabase<S>) {
      return std::as_const(*state_).digest(**local_);
    } else if constexpr (HasDigest<S>) {
      return state_->digest();
    } else {
      return 0;
    }
  }
  [[nodiscard]] ComponentSet components_with_members(S* state) {
    ComponentSet own = adapter::components_of(state);
    may_change_members_ = may_change_members_ || own.may_change_members();
    return HasCluster<S> || state == nullptr ? own : members_.added_to(own);
  }
  void adopt(std::unique_ptr<S> state) {
    components_ = components_with_members(state.get());
    state_ = std::move(state);
  }
  void upgrade(StateVersion to) {
    while (version_ < to && usable()) {
      ++version_;
      host_.notify(QueryTopic::all());
      if constexpr (HasVersion<S> && HasUpgrade<S>) {
        poison(adapter::caught("upgrade()", [&] { state_->upgrade(version_); }));
      }
      if constexpr (HasVersion<S> && UpgradesDatabase<S>) {
        if (*local_ == nullptr) continue;
        poison(adapter::caught("upgrade()",
                               [&] { std::as_const(*state_).upgrade(version_, **local_); }));
      }
    }
  }
  void tell_watchers() {
    for (const auto& watcher : watchers_) {
      if (state() != nullptr) watcher(*state_);
    }
  }
  void skip_in_state([[maybe_unused]] RoundNum round) {
    if constexpr (HasSkip<S>) {
      if (usable()) poison(adapter::caught("skip()", [&] { state_->skip(round); }));
    }
  }
  // Null if the entry that was applied last has none.
  [[nodiscard]] const Outcome* last_outcome() const {
    if (is_last_own_) return outcomes_.empty() ? nullptr : &outcomes_.back().second;
    return last_.has_value() ? &*last_ : nullptr;
  }
  [[nodiscard]] bool usable() const { return state_ != nullptr && poisoned_.empty(); }
  void poison(std::string failure) const {
    if (!failure.empty()) {
      poisoned_ = std::move(failure);
    }
  }

  [[gnu::always_inline]] ApplyResult try_to_apply(RoundNum round, const Entry& entry) {
    applied_ = round;
    is_last_own_ = false;
    if (entry.tag != 0) upgrade(version_of(entry).state);
    const ApplyContext context{round, entry.id, version_};
    if (!usable()) return {true, state_ == nullptr ? "there is no state" : poisoned_};
    const bool is_for_component = entry.kind == EntryKind::kComponent;
    try {
      return is_for_component ? apply_to_component(context, entry) : apply_to_state(context, entry);
    } catch (...) {
      return {true, adapter::thrown_by(is_for_component ? "a component" : "apply()")};
    }
  }
  [[gnu::noinline]] ApplyResult apply_to_component(const ApplyContext& context,
                                                   const Entry& entry) {
    const std::optional<old_data::Unlabelled> plain = old_data::unlabelled_for_component(entry);
    if (plain.has_value() && !ids_.admit(context.round, plain->label))
      return pass_over(context.round);
    ApplyResult result = components_.apply(context.round, plain.has_value() ? plain->entry : entry);
    if (result.ejected) return result;
    adapter::let_components_tell(*state_);
    skip_in_state(context.round);
    last_.reset();  // A component gives no outcome.
    return result;
  }
  [[gnu::always_inline]] ApplyResult apply_to_state(const ApplyContext& context,
                                                    const Entry& entry) {
    auto typed = adapter::blank_entry<DecodedEntryOf<S>>();
    std::string failure = decode_value(entry.content(), typed);
    if (!failure.empty()) return apply_labelled(context, entry, std::move(failure));
    return run(context, entry, typed, {});
  }
  // An entry that brought its own id ends with a label, so it does not decode as a whole. Every
  // state with entries for cereal obeys labels: the log may be older than the program.
  [[gnu::cold]] ApplyResult apply_labelled(const ApplyContext& context, const Entry& entry,
                                           std::string failure) {
    const auto split = old_data::split_label_of<DecodedEntryOf<S>>(entry.content());
    if (!split.has_value()) return {true, std::move(failure)};
    DecodedEntryOf<S> typed{};
    failure = decode_value(split->payload, typed);
    if (!failure.empty()) return {true, std::move(failure)};
    if (ids_.admit(context.round, split->label)) return run(context, entry, typed, split->label.id);
    return pass_over(context.round);
  }
  // For a labelled entry that is a repeat, or has expired.
  ApplyResult pass_over(RoundNum round) {
    skip_in_state(round);
    last_.reset();
    return {};
  }
  // `own_id` is nil unless the entry has brought one.
  [[gnu::always_inline]] ApplyResult run(const ApplyContext& context,
                                         [[maybe_unused]] const Entry& encoded,
                                         const DecodedEntryOf<S>& entry,
                                         const old_data::OldId& own_id) {
    // An older program took it without knowing its version, and gives it another meaning.
    if (version_ < versions_of<S>().newest.state && version_needed_by<S>(entry) > version_)
      return {true, adapter::came_too_early(version_needed_by<S>(entry), version_)};
    ContextOf<S> shown{ApplyContext{context.round, context.id, context.version, ApplyLink(host_)}};
    if constexpr (AsksForCallers<S>) shown.caller = encoded.caller();
    host_.clock.on_entry();
    if (own_id != old_data::OldId()) shown.id = old_data::entry_id_of(own_id);
    const bool is_own = owns(context.id.origin);
    if constexpr (HasSoundEntry<S> && AppliesToOutcome<S>) {
      const auto apply = [&]() -> decltype(auto) {
        return call_apply(*state_, shown, entry, *local_);
      };
      return settle(shown, is_own, entry, call_or_silence(apply));
    } else {
      static_assert(check_state<S>());
      return {};
    }
  }
  [[nodiscard]] bool owns(const OriginId& origin) const {
    return (origin == own_ && !own_.is_nil()) || (!streams_.empty() && streams_.contains(origin));
  }
  template <class Returned>
  ApplyResult settle(const ApplyContext& context, bool is_own, const DecodedEntryOf<S>& entry,
                     Returned&& returned) {
    if constexpr (ApplyCanEject<S> && std::is_void_v<OutcomeOf<S>>) {
      if (returned.has_value()) return adapter::ejected_by(*returned);
      keep(context, is_own, entry, {});
    } else if constexpr (ApplyCanEject<S>) {
      if (auto* eject = std::get_if<Eject>(&returned)) return adapter::ejected_by(*eject);
      keep(context, is_own, entry, std::get<0>(std::forward<Returned>(returned)));
    } else {
      keep(context, is_own, entry, std::forward<Returned>(returned));
    }
    return {};
  }
  void keep(const ApplyContext& context, bool is_own, const DecodedEntryOf<S>& entry,
            Outcome outcome) {
    if (context.round < failed_in_) return (void)last_.emplace(std::move(outcome));
    is_last_own_ = is_own;
    for (const Observer& observer : observers_) {
      // An observer must not start the clock, and its exception does not invalidate the state.
      const ApplyContext seen{
          context.round, context.id, context.version, {host_.clock.time(), host_.clock.date()}};
      (void)adapter::caught("an observer", [&] { observer({seen, entry, outcome, *state_}); });
    }
    if (is_own) {
      outcomes_.emplace_back(context.round, std::move(outcome));
    } else {
      last_.emplace(std::move(outcome));
    }
  }

  StateMaker<S> make_;
  bool was_given_state_ = false;  // The initial one, which make_ cannot make again.
  WatchedNode* watched_ = nullptr;
  mutable adapter::SnapshotTrial trial_;
  DiskMachine* disk_ = nullptr;
  std::optional<typename LocalOf<S>::Type> local_{std::in_place};  // Empty in a spare adapter.
  std::unique_ptr<S> state_;                                       // Null after an ejection.
  ComponentSet components_;                                        // Of state_.
  ImpliedMembership members_;
  ApplyHost host_;
  StateVersion version_ = versions_of<S>().oldest.state;
  bool may_change_members_ = HasCluster<S>;
  std::unique_ptr<S> loading_;  // Has some pieces; no caller sees it.
  mutable std::string poisoned_;
  mutable std::string snapshot_failure_;
  mutable std::uint64_t concurrency_ = kDefaultConcurrency;
  OriginId own_;                                       // This node's row in the table of origins.
  std::set<OriginId> streams_;                         // The rows of its ordered streams.
  std::deque<std::pair<RoundNum, Outcome>> outcomes_;  // Of their entries, by round.
  std::optional<Outcome> last_;                        // Of the last entry of another origin.
  bool is_last_own_ = false;
  std::unique_ptr<OutcomeSums> sums_;
  std::vector<Observer> observers_;
  std::vector<std::function<void(const S&)>> watchers_;
  old_data::IdMemory ids_;
  RoundNum applied_;
  RoundNum failed_in_;  // If the node applies the rounds before it again, no caller hears of that.
};

}  // namespace synod
