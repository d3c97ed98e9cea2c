// Votes that a node may have forgotten: the routes between Doubts and the RollbackAlarm.
#include <optional>
#include <string>

#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::begin_doubts() {
  if (violations_.any()) return;
  doubts_.start();
  alarm_.start(acceptor_.at_start());
}

void Replica::Implementation::note_vote(From from, const VoteMark& vote) {
  if (from.first != shared_.options.id) alarm_.note(from.first, from.second, vote);
}

void Replica::Implementation::on(From from, const VoteReminder& reminder) {
  if (const std::optional<std::string> proof = alarm_.on(from.first, reminder)) {
    take_proof_of_rollback(*proof);
  }
}

void Replica::Implementation::look_for_a_forgotten_start() {
  if (!doubts_.has_forgotten_a_start()) return;
  take_proof_of_rollback("the log names a later start of this node than its journal does");
}

void Replica::Implementation::take_proof_of_rollback(const std::string& proof) {
  if (!doubts_.take_proof(proof)) return;
  election_.stop();
  candidate_.resign({}, AppendErrorKind::kLost);
  update_participation();
  beats_.send_soon();
}

AppendError Replica::Implementation::why_no_leader() const {
  AppendError error = campaign_planner_.why_no_leader();
  if (!doubts_.detail().empty()) error.detail = doubts_.detail();
  return error;
}

}  // namespace synod::protocol
