// Linearizable reads: by a quorum at any node, or by a master lease at the leader.
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {

void Replica::Implementation::on(const Read& read) {
  read_server_.begin(read, snapshots_.is_loading(), ejected_);
}

void Replica::Implementation::on(From from, const ReadQuery& query) {
  proposer_.hurry_commits();
  read_server_.serve(from.first, query);
}

void Replica::Implementation::on(From from, const ReadAnswer& answer) {
  fetcher_.settled_elsewhere(from.first, answer.settled_to);
  reads_.on(from.first, from.second, answer);
  strangers_.on(from.first, from.second, answer);
}

void Replica::Implementation::on(From from, const LeaseRequest& request) {
  if (!may_vote() || !sender_owns_ballot(from, request.coord)) return;
  if (request.coord > proposer_.ballot())
    proposer_.step_down(StepDownReason::kOutranked, request.coord);
  acceptor_.grant(request);
}

void Replica::Implementation::serve_reads() {
  if (reads_.empty()) return;
  if (!removal_.is_shut_out()) return read_server_.settle(leader());
  reads_.fail_all({.kind = AppendErrorKind::kWrongNode,
                   .fate = Fate::kDidNotHappen,
                   .detail = "this node is no member, so it gets no new entries: ask a member"});
}

// The other nodes may be waiting for this one to elect a leader, which the lease has forbidden.
void Replica::Implementation::expire_granted_lease() {
  if (acceptor_.lessor().tick() && leadership_.out_of_touch_since().has_value()) beats_.send_soon();
}

bool Replica::Implementation::may_read_at_once(Timestamp now, Duration lease) const {
  return !violations_.any() && read_server_.may_read_at_once(now, lease);
}

}  // namespace synod::protocol
