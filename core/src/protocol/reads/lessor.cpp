#include "protocol/reads/lessor.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

namespace synod::protocol {
namespace {

bool is_same_memory(const CoordNum& a, const CoordNum& b) {
  return a.proposer == b.proposer && a.incarnation == b.incarnation;
}

}  // namespace

void Lessor::hold(const CoordNum& holder, Duration duration) {
  holder_ = holder;
  until_ = std::max(until_, shared_.now.after(duration));
  is_granted_ = true;
}

void Lessor::on(const LeaseRequest& request) {
  const Duration duration = std::min(request.duration, shared_.options.lease_max);
  const bool yields = shared_.now < yields_until_ && is_same_memory(request.coord, holder_);
  if (duration <= Duration::zero() || yields) return;
  yields_until_ = Timestamp();
  if (duration > longest_) {
    longest_ = duration;
    shared_.outbox.record(LeaseRecord{longest_});
  }
  hold(request.coord, duration);
  // The promise must be durable, too: after a restart it names the holder.
  shared_.outbox.send_after_records(request.coord.proposer,
                                    LeaseGrant{request.coord, duration, request.sent_at});
}

void Lessor::release(const CoordNum& coord) {
  const bool is_current = coord >= holder_;
  if (!is_current || !is_same_memory(coord, holder_)) return;
  until_ = std::min(until_, shared_.now);
  yields_until_ = Timestamp();
}

bool Lessor::bars(const CoordNum& coord) const {
  return shared_.now < until_ && !is_same_memory(coord, holder_);
}

void Lessor::yield() {
  if (shared_.now >= until_) return;
  SYNOD_MARK("lessor.yields");
  yields_until_ = until_.after(shared_.pace.patience(shared_.options.campaign_timeout));
}

bool Lessor::tick() {
  if (shared_.now < deadline()) return false;
  if (std::exchange(is_granted_, false)) return true;
  longest_ = Duration::zero();
  shared_.outbox.record(LeaseRecord{});
  return false;
}

// A cluster that no longer uses leases must not wait for them after each restart.
Timestamp Lessor::deadline() const {
  constexpr Duration kForgetAfter = std::chrono::seconds(30);
  if (is_granted_) return until_;
  return longest_ > Duration::zero() ? until_.after(kForgetAfter) : Timestamp::max();
}

// A node promises to itself only when its grants have ended.
void Lessor::end_replay(const CoordNum& promised) {
  until_ = shared_.now;
  const bool may_have_granted =
      longest_ > Duration::zero() &&
      !is_same_memory(promised, {0, shared_.options.id, shared_.options.incarnation});
  if (may_have_granted) hold(promised, longest_);
}

void Lessor::write_anew() {
  if (longest_ == Duration::zero()) return;
  shared_.outbox.record(LeaseRecord{longest_});
}

}  // namespace synod::protocol
