#include "protocol/version_survey.hpp"

#include "base/add_once.hpp"

namespace synod::protocol {

void VersionSurvey::begin() {
  if (runs()) return;
  nonce_ = shared_.prng.next();
  answers_ = {{shared_.options.id, shared_.versions.newest}};
  ask_at_ = shared_.now;
  give_up_at_ = shared_.now.after(2 * shared_.options.quorum_timeout);
}

void VersionSurvey::on(NodeId from, const VersionQuery& query) {
  shared_.outbox.send(from, VersionAnswer{query.nonce, shared_.versions.newest});
}

void VersionSurvey::on(NodeId from, const VersionAnswer& answer) {
  if (answer.nonce == nonce_) answers_[from] = answer.newest;
}

std::vector<NodeId> VersionSurvey::members() const {
  std::vector<NodeId> members = electorates_.members_known();
  if (const Cluster* const wanted = electorates_.wanted()) {
    for (const Member& member : wanted->members) add_once(members, member.id);
  }
  add_once(members, shared_.options.id);
  std::ranges::sort(members);
  return members;
}

void VersionSurvey::settle(Version cluster) {
  VersionReport report{cluster, {}};
  std::vector<NodeId> silent;
  for (const NodeId node : members()) {
    const bool has_answered = answers_.contains(node);
    report.programs.push_back({node, has_answered ? std::optional(answers_[node]) : std::nullopt});
    if (!has_answered) silent.push_back(node);
  }
  if (silent.empty() || shared_.now >= give_up_at_) {
    ask_at_ = Timestamp::max();
    shared_.outbox.event(VersionsHeard{std::move(report)});
  } else if (shared_.now >= ask_at_) {
    ask_at_ = shared_.now.after(shared_.options.retransmit_after);
    shared_.outbox.send(std::move(silent), VersionQuery{nonce_});
  }
}

}  // namespace synod::protocol
