#include "simulation/checkers/watched_state.hpp"

namespace synod::simulation {

ApplyResult WatchedState::apply(RoundNum round, const Entry& entry) {
  if (round < failed_in_) {
    follow_version(round, entry);
    return state_->apply(round, entry);
  }
  if (round == defect_in_) return {true, "simulated defect"};
  if (round == failed_in_) check_rebuilt_state();
  if (is_lethal(round, entry)) return fail(round, entry);
  follow_version(round, entry);
  concurrency_before_ = state_->concurrency();
  if (++applies_ == defect_.fails_at_apply) {
    report(round, entry);
    has_shown_defect_ = true;
    failed_in_ = defect_in_ = round;
    return {true, "simulated defect"};
  }
  ApplyResult result = state_->apply(round, entry);
  if (result.ejected && (store_ == nullptr || result.is_undone)) {
    failed_in_ = round;
    digest_before_failure_.reset();
    return result;
  }
  report(round, entry);
  if (!on_outcome_) return result;
  Bytes bytes;
  const bool is_saved = state_->save_outcome(bytes);
  on_outcome_(round, is_saved ? std::optional(Payload::of(std::move(bytes))) : std::nullopt);
  return result;
}

void WatchedState::report(RoundNum round, const Entry& entry) {
  if (poison_ != nullptr) poison_->on_applied(node_, round);
  applied_ = round;
  on_applied_(round, entry, std::nullopt);
}

bool WatchedState::is_lethal(RoundNum round, const Entry& entry) {
  if (store_ != nullptr) return round == lethal_;
  return poison_ != nullptr && poison_->kills(node_, round, entry);
}

// A state in memory takes the entry first, so it must not be used again.
ApplyResult WatchedState::fail(RoundNum round, const Entry& entry) {
  failed_in_ = round;
  if (store_ != nullptr) return state_->apply(round, entry);
  digest_before_failure_ = state_->digest();
  (void)state_->apply(round, entry);
  return {true, "simulated poison"};
}

void WatchedState::poison(std::vector<StoreStep>& steps) {
  constexpr ComponentTag kUnknownTag = 254;
  lethal_ = RoundNum(0);
  for (StoreStep& step : steps) {
    // The writer stops at the first one, but later rounds must not become poisonous afterwards.
    const bool kills = !step.skipped.has_value() && poison_ != nullptr &&
                       poison_->kills(node_, step.round, step.entry);
    if (!kills || lethal_ != RoundNum(0)) continue;
    lethal_ = step.round;
    step.entry.kind = EntryKind::kComponent;
    step.entry.tag = kUnknownTag;
  }
}

void WatchedState::follow_version(RoundNum round, const Entry& entry) {
  const auto complain = [&](const char* what) {
    checker_.violation("I23", "node " + to_string(node_) + " applies r" + to_string(round) + what);
  };
  Version needed = version_of(entry);
  if (needed_ != nullptr && needed_->contains(entry.id)) needed.state = needed_->at(entry.id);
  if (!versions_.newest.includes(needed)) complain(", which its program does not support");
  if (needed.state > version_ && !entry.is_upgrade()) complain(" before the upgrade that it needs");
  version_ = std::max(version_, needed.state);
}

void WatchedState::check_rebuilt_state() {
  if (!digest_before_failure_.has_value() || state_->digest() == digest_before_failure_) return;
  checker_.violation("I30", "node " + to_string(node_) + " has another state before r" +
                                to_string(failed_in_) + " than when it failed there");
}

void WatchedState::skip(RoundNum round, const Entry& entry, SkipReason reason) {
  if (round < failed_in_) return state_->skip(round, entry, reason);
  if (round == failed_in_) check_rebuilt_state();
  applied_ = round;
  concurrency_before_ = state_->concurrency();
  on_applied_(round, entry, reason);
  state_->skip(round, entry, reason);
}

bool WatchedState::load(std::span<const std::byte> bytes) {
  if (snapshot_round_ >= failed_in_) checker_.on_state_loaded(node_);
  if (version_ > versions_.newest.state)
    checker_.violation(
        "I23", "node " + to_string(node_) + " loads a snapshot that its program cannot read");
  has_shown_defect_ = has_shown_defect_ || defect_.reads_no_snapshot;
  return !defect_.reads_no_snapshot && state_->load(bytes);
}

void WatchedState::drop() {
  has_resumed_ = false;
  state_->drop();
}

}  // namespace synod::simulation
