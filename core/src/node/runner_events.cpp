// An event goes to the decorations, then to the part that it concerns, then to the observer.
#include <variant>

#include "node/runner.hpp"

namespace synod {

void Runner::show(const Event& event) {
  hooks_.show(event);
  hooks_due_ = kMayBeDue;
  obey(event);
  if (observer_) {
    observer_(event);
  }
}

// The runner makes an Applied only for those that want it.
void Runner::show(const protocol::AppliedRun& applied) {
  const bool hooks_want_each = hooks_.want_each_entry(EntryStage::kApplied);
  const bool shows_each = hooks_want_each || (observes_each_entry_ && observer_);
  const RoundNum last = applied.end.previous();
  for (RoundNum round = applied.first; shows_each && round < last; round = round.next()) {
    hooks_want_each ? show_applied(applied, round, false)
                    : observer_(Event(std::in_place_type<Applied>, applied.event_of(round)));
  }
  if (shows_each || hooks_.size() > 0) show_applied(applied, last, true);
  membership_may_have_changed_ = membership_may_have_changed_ || state_.may_change_members();
  appends_.on(applied);
}

void Runner::show_applied(const protocol::AppliedRun& applied, RoundNum round, bool is_for_all) {
  const Event event(std::in_place_type<Applied>, applied.event_of(round));
  hooks_.show(event, is_for_all);
  hooks_due_ = kMayBeDue;
  if (observer_ && observes_each_entry_) observer_(event);
}

// The runner's own reaction to an event.
void Runner::obey(const Event& event) {
  if (const auto* failed = std::get_if<AppendFailed>(&event)) {
    appends_.on(*failed);
  } else if (const auto* ready = std::get_if<ReadReady>(&event)) {
    read_waiters_.end(ready->ticket, absl::OkStatus());
  } else if (const auto* read_failed = std::get_if<ReadFailed>(&event)) {
    on(*read_failed);
  } else if (const auto* taken = std::get_if<SnapshotTaken>(&event)) {
    storage_work_.on(*taken);
  } else if (const auto* installed = std::get_if<Installed>(&event)) {
    membership_may_have_changed_ = true;
    if (!installed->is_resumed) appends_.on_installed();
  } else if (const auto* ended = std::get_if<SkipEnded>(&event)) {
    skip_callers_.on(*ended);
    rebuild_.review();
  } else if (std::holds_alternative<Ejected>(event)) {
    rebuild_.on_ejected();
  } else if (std::holds_alternative<ParticipationChanged>(event) ||
             std::holds_alternative<ClusterChanged>(event) ||
             std::holds_alternative<Started>(event)) {
    membership_may_have_changed_ = true;
  }
}

}  // namespace synod
