#include "protocol/leader/succession.hpp"

#include <algorithm>
#include <utility>

namespace synod::protocol {

void Succession::begin(NodeId successor) {
  const auto refuse = [&](std::string why) {
    shared_.outbox.event(TransferEnded{successor, std::move(why)});
  };
  const ElectoratePtr& electorate = electorates_.newest();
  if (electorate == nullptr) return refuse("this node knows no cluster yet: try again later");
  if (!electorate->has_member(shared_.options.id)) {
    return refuse("this node is not a member of a cluster: ask a member");
  }
  const Member* const member = electorate->cluster()->find(successor);
  if (member == nullptr) return refuse("node " + to_string(successor) + " is not a member");
  if (!member->roles.propose) {
    return refuse("node " + to_string(successor) + " may not lead: if it is a learner, promote it");
  }
  if (wish_.has_value() && wish_->successor != successor) {
    return refuse("a transfer to node " + to_string(wish_->successor) + " is under way: try again");
  }
  if (wish_.has_value()) return;
  wish_ = Wish{successor, shared_.now.after(time_limit()), shared_.now};
}

Duration Succession::time_limit() const {
  return 3 * shared_.pace.patience(shared_.options.quorum_timeout);
}

// A successor that cannot win must cost the cluster one leader at most.
std::optional<TransferRequest> Succession::pursue(const Leader& leader) {
  if (!wish_.has_value()) return std::nullopt;
  if (wish_->asked == CoordNum()) wish_->asked = leader.coord;
  if (leader.id() == wish_->successor) {
    end({});
  } else if (leader.coord > wish_->asked) {
    end("node " + to_string(leader.id()) + " won an election meanwhile: check the status of node " +
        to_string(wish_->successor));
  } else if (shared_.now >= wish_->give_up_at) {
    end(why_too_late(leader));
  } else if (shared_.now >= wish_->ask_at) {
    wish_->ask_at = shared_.now.after(shared_.options.retransmit_after);
    if (leader.is_known()) return TransferRequest{leader.coord, wish_->successor};
  }
  return std::nullopt;
}

std::string Succession::why_too_late(const Leader& leader) const {
  if (!leader.is_known())
    return "this node reaches no leader: check that a quorum of the members runs";
  const std::string name = "node " + to_string(wish_->successor);
  const char* const why = obstacle(wish_->successor, Timestamp());
  // Only the leader has a recent echo of each member.
  if (leader.is_self() && why != nullptr) return name + why;
  return "node " + to_string(leader.id()) + " still leads: check that " + name +
         " runs, votes, has caught up, has a working disk, and reaches the leader and a quorum";
}

void Succession::end(std::string failure) {
  if (!wish_.has_value()) return;
  const Wish wish = *std::exchange(wish_, {});
  const bool may_still_happen = !failure.empty() && wish.asked != CoordNum();
  shared_.outbox.event(TransferEnded{wish.successor, std::move(failure), may_still_happen});
}

Timestamp Succession::deadline() const {
  return wish_.has_value() ? std::min(wish_->ask_at, wish_->give_up_at) : Timestamp::max();
}

TransferRequest Succession::dated_for(NodeId receiver, TransferRequest request) const {
  const auto row = peers_.rows().find(receiver);
  request.last_beat = row == peers_.rows().end() ? 0 : row->second.last_beat;
  return request;
}

bool Succession::is_late(const TransferRequest& request) const {
  const Timestamp left_after(static_cast<std::int64_t>(request.last_beat));
  // An earlier process of this node, with another clock, may have sent the beat.
  return left_after < shared_.now.after(-time_limit()) || left_after > shared_.now;
}

// A node that still wants the transfer repeats its request.
bool Succession::is_current(const Request& request) const {
  return shared_.now < request.last_at.after(3 * shared_.options.retransmit_after);
}

// Of two requests for different successors, the first one stays. A starved leader gets the repeats
// after long pauses. If it began anew with each, no echo would ever be recent enough.
void Succession::on(const TransferRequest& request) {
  const bool has_one = request_.has_value() && request_->message.coord == request.coord;
  if (has_one && request_->message.successor == request.successor &&
      shared_.now < request_->last_at.after(10 * shared_.options.retransmit_after)) {
    request_->last_at = shared_.now;
  } else if (!has_one || !is_current(*request_)) {
    request_ = Request{request, shared_.now, shared_.now};
  }
}

NodeId Succession::due_successor(const CoordNum& coord) const {
  if (!request_.has_value() || request_->message.coord != coord || !is_current(*request_))
    return {};
  const NodeId successor = request_->message.successor;
  return obstacle(successor, request_->first_at) == nullptr ? successor : NodeId();
}

NodeId Succession::best_successor() const {
  NodeId best;
  for (const auto& [node, row] : peers_.rows()) {
    if (!could_lead(node)) continue;
    if (best == NodeId() || row.applied > peers_.rows().at(best).applied) best = node;
  }
  return best;
}

const char* Succession::obstacle(NodeId node, Timestamp since) const {
  const auto row = peers_.rows().find(node);
  if (row == peers_.rows().end() || !row->second.answers(since, shared_)) {
    return " does not answer: check that it runs, and its network";
  }
  const PeerReport& report = *row->second.report;
  const ElectoratePtr& electorate = electorates_.newest();
  if (!report.may_campaign || electorate == nullptr || !electorate->has_member(node)) {
    return " cannot lead now: its status says why";
  }
  if (!report.could_win) return " does not reach a quorum: check its network";
  // The others would not wait for its campaign.
  if (report.write_time > shared_.pace.patience(shared_.options.campaign_timeout / 2)) {
    return " has a disk that is slow or hangs: check it";
  }
  return row->second.has_caught_up ? nullptr : " has not caught up with the log: try again later";
}

}  // namespace synod::protocol
