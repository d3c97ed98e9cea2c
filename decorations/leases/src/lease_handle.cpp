#include <algorithm>

#include <synod/decorations/leases.hpp>

#include "lease_parts.hpp"

namespace synod {

Lease& Lease::operator=(Lease&& other) noexcept {
  const Lease before(std::move(*this));
  grant_ = std::move(other.grant_);
  return *this;
}

Duration Lease::remaining() const {
  if (has_ended()) return Duration::zero();
  const Timestamp until = grant_->trusted_until;
  return std::max(until.since(grant_->link->now()), Duration::zero());
}

bool Lease::has_ended() const { return grant_ == nullptr || grant_->has_ended; }

std::uint64_t Lease::token() const { return grant_ != nullptr ? grant_->token : 0; }

void Lease::release() {
  Leaser::release(*this, [](const absl::Status&) {});
}

void Leaser::release(Lease& lease, absl::AnyInvocable<void(absl::Status)> done) {
  const std::shared_ptr<leases::Grant>& grant = lease.grant_;
  if (grant == nullptr || grant->has_ended.exchange(true)) {
    return done(absl::FailedPreconditionError("the lease has ended already"));
  }
  grant->link->call(&Leaser::release_claim, std::move(done), grant->claim);
}

}  // namespace synod
