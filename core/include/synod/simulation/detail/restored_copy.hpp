// File: restored_copy.hpp
//
// Restores two copies of a state from one snapshot, and applies the original's entries to them for
// a while. If the copies differ from each other, the state is not deterministic. If they differ
// only from the original, serialize() omits something.
#pragma once

#include <cstdint>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <synod/bytes.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/entry.hpp>
#include <synod/simulation/detail/check_functions.hpp>
#include <synod/simulation/detail/probed_state.hpp>
#include <synod/simulation/detail/value_text.hpp>
#include <synod/simulation/detail/whole_state.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

// Describes the bytes in which two copies agree but differ from the original. Such bytes suggest a
// member that was not restored, rather than a pointer. Empty if there are none.
[[nodiscard]] std::string members_not_restored(std::span<const std::byte> original,
                                               std::span<const std::byte> copy,
                                               std::span<const std::byte> another_copy);

// By its rule: S2 or S3 (synod/simulation/detail/rehearsal.hpp).
struct CopyDifference {
  std::string rule;
  std::string text;
};

template <class S>
class RestoredCopy {
 public:
  using Outcome = OutcomeValue<S>;

  // The copy follows the original for this many rounds.
  static constexpr std::uint64_t kRounds = 24;

  // `snapshot` is the original's after `round`. `make` is for adapter_of(), and must outlive this.
  RestoredCopy(const S& original, const Bytes& snapshot, RoundNum round, const StateMaker<S>& make)
      : make_(make), taken_(round), same_until_(round) {
    for (One* one : {&copy_, &twin_}) {
      one->adapter.on_applied(
          [one](const AppliedEffect<S>& effect) { one->outcome = effect.outcome; });
      one->adapter.set_snapshot_round(round);
      (void)load_whole(one->adapter, snapshot);
    }
    look_into_memory(original);
    if constexpr (HasPieces<S>) {
      snapshot_ = snapshot;
      frozen_.emplace(twin_.adapter);
    }
  }
  RestoredCopy(const RestoredCopy&) = delete;
  RestoredCopy& operator=(const RestoredCopy&) = delete;

  void apply(RoundNum round, const Entry& entry) {
    for (One* one : {&copy_, &twin_}) {
      one->outcome.reset();
      (void)one->adapter.apply(round, entry);
    }
  }
  void skip(RoundNum round, const Entry& entry, SkipReason reason) {
    for (One* one : {&copy_, &twin_}) {
      one->outcome.reset();
      one->adapter.skip(round, entry, reason);
    }
  }
  [[nodiscard]] bool is_over(RoundNum round) const { return round.above(taken_) >= kRounds; }

  // How the copy differs from the original after `round`, if at all. `snapshot` is the original's;
  // if it is null, this function does not compare the states themselves.
  [[nodiscard]] std::optional<CopyDifference> difference(const StateAdapter<S>& original,
                                                         RoundNum round,
                                                         const std::optional<Outcome>& outcome,
                                                         const Bytes* snapshot,
                                                         const StateReading<S>& read) {
    if (copy_.adapter.state() == nullptr) return forgetful("does not load");
    // Snapshots alone cannot show a piece that freeze() leaves out of all of them.
    if (HasPieces<S> && !std::equality_comparable<S> && !HasDigest<S> && !read) {
      return CopyDifference{"S3",
                            "cannot be checked: give a state in pieces an operator== or a "
                            "digest() that covers its pieces, or set CheckOptions::read"};
    }
    Complaint found = different_outcome(outcome);
    if (!found && snapshot != nullptr) found = different_state(original, *snapshot);
    if (!found) found = different_answers(original, round, read);
    if (found) return copies_agree() ? forgetful(*found) : capricious();
    same_until_ = round;
    // Most pieces are saved late, when many entries have changed the state.
    if (frozen_.has_value() && round.above(taken_) == kRounds / 2) frozen_->step();
    if (frozen_.has_value() && is_over(round) && !stayed_frozen()) {
      return CopyDifference{"S3",
                            "the pieces that were frozen after r" + to_string(taken_) +
                                " show later entries: apply() changes what freeze() returned"};
    }
    return std::nullopt;
  }

 private:
  static constexpr std::size_t kObjectBytesMax = 4096;

  struct One {
    StateAdapter<S> adapter;
    std::optional<Outcome> outcome = {};
  };

  void look_into_memory(const S& original) {
    const bool loaded = copy_.adapter.state() != nullptr && twin_.adapter.state() != nullptr;
    if (!loaded || sizeof(S) > kObjectBytesMax) return;
    forgotten_ = members_not_restored(object(original), object(*copy_.adapter.state()),
                                      object(*twin_.adapter.state()));
  }
  [[nodiscard]] static Bytes object(const S& state) {
    Bytes bytes(sizeof(S));
    std::memcpy(bytes.data(), static_cast<const void*>(&state), sizeof(S));
    return bytes;
  }
  [[nodiscard]] static bool same_outcomes(const std::optional<Outcome>& a,
                                          const std::optional<Outcome>& b) {
    return a.has_value() == b.has_value() && (!a || same_values(*a, *b));
  }
  [[nodiscard]] static std::string shown(const std::optional<Outcome>& outcome) {
    return outcome ? text_of(*outcome) : "none";
  }

  [[nodiscard]] Complaint different_outcome(const std::optional<Outcome>& outcome) const {
    if (same_outcomes(outcome, copy_.outcome)) return std::nullopt;
    return "gives the outcome " + shown(copy_.outcome) + ", the original " + shown(outcome);
  }
  [[nodiscard]] Complaint different_state(const StateAdapter<S>& original, const Bytes& snapshot) {
    if constexpr (std::equality_comparable<S>) {
      if (*original.state() == *copy_.adapter.state()) return std::nullopt;
      return "is not equal to the original, as operator== says";
    } else {
      Bytes own;
      if (save_whole(copy_.adapter, own) && own == snapshot) return std::nullopt;
      return "has another snapshot than the original, " + first_difference(own, snapshot) +
             " (if that is only the order of an unordered container, give the state an operator==)";
    }
  }
  [[nodiscard]] Complaint different_answers(const StateAdapter<S>& original, RoundNum round,
                                            const StateReading<S>& read) const {
    const StateAdapter<S>& copy = copy_.adapter;
    if (original.digest() != copy.digest()) return "has another digest() than the original";
    if (original.concurrency() != copy.concurrency()) {
      return "has another concurrency() than the original";
    }
    const std::shared_ptr<const Cluster> members = original.cluster();
    const std::shared_ptr<const Cluster> restored = copy.cluster();
    const bool alike = members && restored ? *members == *restored : members == restored;
    if (!alike) return "wants other members in cluster() than the original";
    if (!read) return std::nullopt;
    const std::string here = read(*copy.state(), round.value());
    const std::string there = read(*original.state(), round.value());
    if (here == there) return std::nullopt;
    return "is read as " + here + ", the original as " + there;
  }

  // Through copies, because the order of the pieces may depend on the later entries.
  [[nodiscard]] bool stayed_frozen() {
    StateAdapter<S> early = adapter_of<S>(nullptr, make_);
    StateAdapter<S> late = adapter_of<S>(nullptr, make_);
    Bytes bytes;
    if (!std::exchange(frozen_, std::nullopt)->finish(bytes) || !load_whole(late, bytes))
      return false;
    if constexpr (std::equality_comparable<S>) {
      return load_whole(early, snapshot_) && *early.state() == *late.state();
    } else {
      return save_whole(late, bytes) && bytes == snapshot_;
    }
  }

  [[nodiscard]] bool copies_agree() {
    Bytes of_copy;
    Bytes of_twin;
    return same_outcomes(copy_.outcome, twin_.outcome) && save_whole(copy_.adapter, of_copy) &&
           save_whole(twin_.adapter, of_twin) && of_copy == of_twin;
  }
  [[nodiscard]] CopyDifference forgetful(const std::string& what) const {
    std::string text = "a copy restored from the snapshot of r" + to_string(taken_) + " " + what;
    if (same_until_ != taken_) text += "; up to r" + to_string(same_until_) + " they were alike";
    if (copy_.adapter.version() < versions_of<S>().newest.state) {
      text += ". This was before the upgrade, when no entry may change a new field";
    }
    text += HasPieces<S> ? ". freeze(), restore() or " : ". ";
    text += "serialize() forgets or changes something";
    text += forgotten_.empty() ? ", or apply() depends on the order of an unordered container"
                               : ": " + forgotten_;
    return {"S3", text};
  }
  [[nodiscard]] CopyDifference capricious() const {
    std::string text = "two copies of one snapshot behaved differently when given the same entries";
    if (!same_outcomes(copy_.outcome, twin_.outcome)) {
      text += ": the outcomes are " + shown(copy_.outcome) + " and " + shown(twin_.outcome);
    }
    return {"S2", text + ". apply() looks at something that is neither the state nor the entry"};
  }

  const StateMaker<S>& make_;
  One copy_{adapter_of<S>(nullptr, make_)};
  One twin_{adapter_of<S>(nullptr, make_)};
  Bytes snapshot_;
  std::optional<GradualSave> frozen_;  // Of the twin.
  RoundNum taken_;
  RoundNum same_until_;
  std::string forgotten_;
};

}  // namespace synod::simulation
