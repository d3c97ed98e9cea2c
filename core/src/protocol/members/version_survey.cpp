#include "protocol/members/version_survey.hpp"

#include "base/add_once.hpp"
#include "protocol/values/upgrade_obstacles.hpp"

namespace synod::protocol {

void VersionSurvey::begin() {
  if (runs() && was_asked_) return;
  was_asked_ = true;
  restart();
}

void VersionSurvey::begin_unasked() {
  was_asked_ = false;
  restart();
}

void VersionSurvey::restart() {
  nonce_ = shared_.prng.next();
  answers_.clear();
  ask_at_ = shared_.now;
  give_up_at_ = shared_.now.after(2 * shared_.options.quorum_timeout);
}

void VersionSurvey::on(NodeId from, const VersionQuery& query, StateHealth own) {
  shared_.outbox.send(from, VersionAnswer{query.nonce, shared_.versions.newest, own});
}

void VersionSurvey::on(NodeId from, const VersionAnswer& answer) {
  if (answer.nonce == nonce_) answers_[from] = answer;
}

std::vector<NodeId> VersionSurvey::members() const {
  std::vector<NodeId> members = electorates_.members_and_wanted();
  add_once(members, shared_.options.id);
  std::ranges::sort(members);
  return members;
}

bool VersionSurvey::settle(Version cluster, StateHealth own) {
  answers_[shared_.options.id] = {nonce_, shared_.versions.newest, own};
  VersionReport report{cluster, {}};
  std::vector<NodeId> silent;
  for (const NodeId node : members()) {
    if (const auto found = answers_.find(node); found != answers_.end()) {
      report.programs.push_back({node, found->second.newest, found->second.health});
    } else {
      report.programs.push_back({node, std::nullopt});
      silent.push_back(node);
    }
  }
  if (silent.empty() || shared_.now >= give_up_at_) {
    ask_at_ = Timestamp::max();
    if (!was_asked_) {
      // The pause lets an idle cluster rest.
      unasked_at_ = shared_.now.after(2 * shared_.options.idle_interval);
      return obstacles_to({shared_.versions.newest.format, 0}, report).empty();
    }
    shared_.outbox.event(VersionsHeard{std::move(report)});
  } else if (shared_.now >= ask_at_) {
    ask_at_ = shared_.now.after(shared_.options.retransmit_after);
    shared_.outbox.send(std::move(silent), VersionQuery{nonce_});
  }
  return false;
}

}  // namespace synod::protocol
