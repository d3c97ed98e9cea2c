#include "protocol/replica/loss_watch.hpp"

#include <algorithm>

namespace synod::protocol {

std::string LossWatch::advice() const {
  if (const auto& given = shared_.options.advice) return given->lost_quorum;
  return "the cluster has stopped: so many members have lost their journals that the others cannot "
         "form a quorum. Delete nothing: only the journals may hold the last acknowledged entries. "
         "If a member runs with a wrong, an older or an empty directory, restart it with the "
         "directory that it used last. If the directories are copies, stop all nodes, run "
         "`synod-journal adopt DIR` for each, and follow what it prints. If the journals are lost "
         "for good, stop all nodes and run `synod-journal recover` with the remaining directories "
         "(docs/how-to/recover.md)";
}

void LossWatch::watch(bool knows_leader, Timestamp asked_for_cluster_at) {
  if (electorates_.newest() == nullptr) return;
  if (memories_.is_due()) report_silence();
  const RoundNum next = learner_.applied().next();
  memories_.count(next, participant_.may_vote());
  const bool in_doubt = memories_.lacks_quorum() && is_in_doubt(knows_leader);
  // A node without a cluster answers no question about the log, and cannot have been admitted.
  Timestamp answered_at = std::max(fetcher_.answered_at(), asked_for_cluster_at);
  // A node without a state asks none. While it has no leader, echoes tell it who is further.
  if (!learner_.has_state() && !knows_leader) {
    for (const auto& [peer, row] : peers_.rows())
      answered_at = std::max(answered_at, row.reached_at.value_or(Timestamp()));
  }
  const bool has_stopped = memories_.has_stopped(next, in_doubt, answered_at);
  if (has_stopped && !has_stopped_) shared_.outbox.event(Warning{advice()});
  has_stopped_ = has_stopped;
}

void LossWatch::report_silence() {
  memories_.look_for_silent();
  for (const SilenceChanged& change : memories_.take_news()) shared_.outbox.event(change);
}

// A node that is behind does not know yet which memories count. One whose own memory is lost
// learns whether it is behind from the others.
bool LossWatch::is_in_doubt(bool knows_leader) const {
  const bool has_leader = memories_.can_choose() && knows_leader;
  const bool may_be_behind =
      fetcher_.lacks_what_another_has(learner_.applied()) ||
      (participant_.participation() == Participation::kPassive && !peers_.heard_all());
  return has_leader || may_be_behind;
}

}  // namespace synod::protocol
