#include "protocol/reads/lease.hpp"

#include <algorithm>

namespace synod::protocol {

void MasterLease::follow(const CoordNum& mandate) {
  if (mandate == mandate_) return;
  mandate_ = mandate;
  grants_.clear();
  ask_at_ = Timestamp();
}

void MasterLease::renew(RoundNum round) {
  if (shared_.now < deadline()) return;
  ask_at_ = shared_.now.after(std::min(duration_ / 4, shared_.beat()));
  const auto now = static_cast<std::uint64_t>(shared_.now.microseconds());
  shared_.outbox.send(shared_.without_self(electorates_.acceptors_from(round)),
                      LeaseRequest{mandate_, duration_, now});
}

Timestamp MasterLease::deadline() const {
  return mandate_ != CoordNum() && is_wanted() ? ask_at_ : Timestamp::max();
}

// If the lessor's clock is 10% fast, its grant lasts 0.909 of its duration. If this node's clock is
// 10% slow, 0.8 of the duration lasts 0.889 of it.
void MasterLease::on(NodeId from, Incarnation incarnation, const LeaseGrant& grant) {
  // Count from the request: the grant began after it, but the answer may have been delayed.
  const Timestamp since(static_cast<std::int64_t>(grant.sent_at));
  if (grant.coord != mandate_ || since > shared_.now) return;
  const Timestamp until = since.after(std::min(grant.duration, duration_) / 5 * 4);
  Grant& known = grants_[from];
  if (known.memory != incarnation || known.trusted_until < until) known = {incarnation, until};
}

bool MasterLease::excludes_rivals(const CoordNum& mandate, const Electorate& electorate,
                                  Timestamp now) const {
  if (mandate != mandate_) return false;
  // An unsure leader may have forgotten a promise to a rival.
  AcceptorSet bound = electorate.vote_of(shared_.options.id, shared_.options.incarnation).sure;
  for (const auto& [node, grant] : grants_) {
    // The incarnation that counts may have forgotten the grant of an earlier one.
    if (now < grant.trusted_until) bound |= electorate.vote_of(node, grant.memory).sure;
  }
  const AcceptorSet free = electorate.all() & ~bound;
  return !electorate.is_quorum_of_both(free);
}

}  // namespace synod::protocol
