#include "simulation/checkers/watched_state.hpp"

namespace synod::simulation {

ApplyResult WatchedState::apply(RoundNum round, const Entry& entry) {
  applied_ = round;
  follow_version(round, entry);
  on_applied_(round, entry, std::nullopt);
  if (++applies_ == defect_.fails_at_apply) {
    has_shown_defect_ = true;
    return {true, "simulated defect"};
  }
  ApplyResult result = state_->apply(round, entry);
  if (!on_outcome_) return result;
  Bytes bytes;
  const bool is_saved = state_->save_outcome(bytes);
  on_outcome_(round, is_saved ? std::optional(Payload::of(std::move(bytes))) : std::nullopt);
  return result;
}

void WatchedState::follow_version(RoundNum round, const Entry& entry) {
  const auto report = [&](const char* what) {
    checker_.violation("I23", "node " + to_string(node_) + " applies r" + to_string(round) + what);
  };
  Version needed = version_of(entry);
  if (needed_ != nullptr && needed_->contains(entry.id)) needed.state = needed_->at(entry.id);
  if (!versions_.newest.includes(needed)) report(", which its program does not support");
  if (needed.state > version_ && !entry.is_upgrade()) report(" before the upgrade that it needs");
  version_ = std::max(version_, needed.state);
}

void WatchedState::skip(RoundNum round, const Entry& entry, SkipReason reason) {
  applied_ = round;
  on_applied_(round, entry, reason);
  state_->skip(round, entry, reason);
}

bool WatchedState::load(std::span<const std::byte> bytes) {
  checker_.on_state_loaded(node_);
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
