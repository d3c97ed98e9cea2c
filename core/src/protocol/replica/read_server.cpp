#include "protocol/replica/read_server.hpp"

#include <optional>
#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {
namespace {

AppendError has_no_leases() {
  return {.kind = AppendErrorKind::kInvalid,
          .fate = Fate::kDidNotHappen,
          .detail =
              "this node has no master leases: add the decoration MasterLeases, with a "
              "duration above zero"};
}

}  // namespace

void ReadServer::begin(const Read& read, bool is_loading, const std::string& ejected) {
  AppendError error{.fate = Fate::kDidNotHappen};
  if (shared_.is_shut_down) {
    error.kind = AppendErrorKind::kShutDown;
  } else if (!learner_.has_state() && !is_loading) {
    error.kind = AppendErrorKind::kNoState;
    error.detail = ejected;
  } else if (read.only_by_lease && read.lease <= Duration::zero()) {
    error = has_no_leases();
  } else if (reads_.begin(read, listened_end())) {
    return lease_.want(read.lease);
  } else {
    error.kind = AppendErrorKind::kOverloaded;
  }
  shared_.outbox.event(ReadFailed{read.ticket, std::move(error)});
}

// Acceptances count too: an entry may be chosen and acknowledged before this node hears of that.
RoundNum ReadServer::untouched_from() const { return acceptor_.votes_end(); }

RoundNum ReadServer::listened_end() const {
  return proposer_.leads() ? proposer_.leading()->listened_end() : RoundNum(0);
}

void ReadServer::serve(NodeId from, const ReadQuery& query) {
  if (!participant_.may_vote()) return;
  shared_.outbox.send(from, ReadAnswer{query.nonce, untouched_from(), learner_.settled_to()});
}

// Any write that this node has missed implies that the next round is chosen. The promises rule that
// out at a lower number, and the grants at a higher one. At its own number the leader learns of the
// choice first, except for listeners (see Leading::listened_end()).
bool ReadServer::may_read_alone(Timestamp now) const {
  const RoundNum next = learner_.settled_to().next();
  const ElectoratePtr& electorate = electorates_.at(next);
  if (!lease_.is_wanted() || !proposer_.leads()) return false;
  if (electorate == nullptr || learner_.settled(next) != nullptr) return false;
  return acceptor_.promised() == proposer_.ballot() &&
         lease_.excludes_rivals(proposer_.ballot(), *electorate, now) &&
         proposer_.leading()->phase1().finds_free(*electorate, next, shared_.assurances);
}

// Only a stepped Read renews the lease, or waits for rounds that listeners may have applied.
bool ReadServer::may_read_at_once(Timestamp now, Duration lease) const {
  return lease_.needs_no_request(lease, now) && learner_.has_state() &&
         learner_.applied() == learner_.settled_to() &&
         learner_.applied().next() >= listened_end() && may_read_alone(now);
}

void ReadServer::settle(const Leader& leader) {
  if (reads_.waits_for_lease() && !proposer_.leads()) {
    reads_.refuse_by_lease(
        {.kind = AppendErrorKind::kLost,
         .fate = Fate::kDidNotHappen,
         .detail =
             leader.is_known()
                 ? "only the leader reads by a lease: ask node " + to_string(leader.id())
                 : "only the leader reads by a lease, and this node knows no leader: try again"});
  }
  if (reads_.waits_for_lease() && !lease_.is_wanted()) reads_.refuse_by_lease(has_no_leases());
  if (reads_.empty() || !learner_.has_state()) return;
  lease_.renew(learner_.applied().next());
  if (may_read_alone(shared_.now)) {
    SYNOD_MARK("replica.reads-by-its-lease");
    reads_.serve_by_lease(learner_.applied(), learner_.settled_to());
  }
  reads_.settle(learner_.applied(),
                participant_.may_vote() ? std::optional(untouched_from()) : std::nullopt);
  if (const std::optional<RoundNum> open = reads_.stuck_below()) settle_requests_.want(*open);
}

}  // namespace synod::protocol
