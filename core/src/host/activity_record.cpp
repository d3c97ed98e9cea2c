#include "host/activity_record.hpp"

#include <utility>

#include <synod/log.hpp>
#include <synod/status.hpp>

namespace synod {

void ActivityRecord::on_appends_ended(const absl::Status& result, Duration time,
                                      std::uint64_t count) {
  const Fate fate =
      result.ok() ? Fate::kHappened : append_error(result).value_or(AppendError()).fate;
  if (fate == Fate::kDidNotHappen) activity_.appends_failed += count;
  if (fate == Fate::kUnknown) activity_.appends_unknown += count;
  if (fate != Fate::kHappened) return;
  activity_.appends_ok += count;
  activity_.append_times.add_many(time, count);
}

void ActivityRecord::on(const Event& event) {
  if (!is_notable(event)) return;
  remember(event);
  if (const auto* const changed = std::get_if<LeaderChanged>(&event)) {
    const NodeId leader = changed->leader.id();
    if (leader != NodeId() && std::exchange(last_leader_, leader) != leader)
      ++activity_.leader_changes;
  }
  if (const auto* const taken = std::get_if<SnapshotTaken>(&event)) {
    ++(taken->snapshot.has_value() ? activity_.snapshots_taken : activity_.snapshots_failed);
  }
  if (std::holds_alternative<Installed>(event)) ++activity_.snapshots_installed;
  if (std::holds_alternative<Ejected>(event)) ++activity_.ejections;
  if (std::holds_alternative<Warning>(event) && level_of(event) == LogLevel::kWarning)
    ++activity_.warnings;
}

NodeActivity ActivityRecord::activity() const {
  NodeActivity activity = activity_;
  activity.history = history_;
  is_history_lent_ = true;
  return activity;
}

void ActivityRecord::remember(const Event& event) {
  constexpr std::size_t kEventsMax = 100;
  constexpr std::size_t kTextBytesMax = 2000;
  constexpr std::size_t kEventsOfAStart = 4;
  if (std::exchange(is_history_lent_, false))
    history_ = std::make_shared<std::vector<PastEvent>>(*history_);
  history_->reserve(kEventsOfAStart);
  // Under load, snapshots would push out everything else.
  const auto* const taken = std::get_if<SnapshotTaken>(&event);
  const bool is_snapshot = taken != nullptr && taken->snapshot.has_value();
  if (std::exchange(last_was_snapshot_, is_snapshot) && is_snapshot) history_->pop_back();
  if (history_->size() == kEventsMax) history_->erase(history_->begin());
  const auto* const warning = std::get_if<Warning>(&event);
  const bool is_good_news = warning != nullptr && level_of(event) < LogLevel::kWarning;
  std::string text = is_good_news ? warning->text : describe(event);
  if (text.size() > kTextBytesMax) text = text.substr(0, kTextBytesMax);
  history_->push_back({std::chrono::system_clock::now(), std::move(text)});
}

bool ActivityRecord::on_client_refused(RefusalReason reason, Timestamp now) {
  ++activity_.client_refusals[reason];
  if (now < quiet_until_[reason]) return false;
  quiet_until_[reason] = now.after(std::chrono::minutes(1));
  return true;
}

}  // namespace synod
