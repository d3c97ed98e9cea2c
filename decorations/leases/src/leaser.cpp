#include <algorithm>

#include <synod/component_access.hpp>
#include <synod/decorations/leases.hpp>

#include "lease_parts.hpp"

namespace synod {
namespace {

// The clocks of the majority may be 10% fast, and the holder's 10% slow: 0.8 / 0.9 < 1 / 1.1.
Duration trusted_part_of(Duration duration) { return duration * 4 / 5; }

// How long the node waits for the confirmation of a lease before the call fails.
constexpr Duration kConfirmWithin = std::chrono::seconds(10);
constexpr Duration kPauseAfterFailure = std::chrono::milliseconds(50);
constexpr Duration kPauseBetweenReleases = std::chrono::seconds(1);

absl::Status too_slow() {
  return absl::UnavailableError(
      "the cluster did not confirm the lease in time: check the cluster, or ask for a longer "
      "lease");
}

enum class Place : std::uint8_t { kUnknown, kGone, kWaiter, kHolder };

// A waiter searches the line only after its own entries, or a long line would cost quadratic time.
Place place_of(const Leases* state, const leases::Claimant& claimant, bool searches) {
  if (state == nullptr) return Place::kUnknown;
  const Leases::Line* const line = state->find(claimant.name);
  if (line == nullptr) return Place::kGone;
  if (line->claims.front().id == claimant.claim) return Place::kHolder;
  if (claimant.grant != nullptr) return Place::kGone;
  const bool is_in_line =
      !searches || std::ranges::contains(line->claims, claimant.claim, &Leases::Claim::id);
  return is_in_line ? Place::kWaiter : Place::kGone;
}

}  // namespace

absl::Status leases::why_not_taken(const Leases& state, const std::string& name) {
  if (state.is_full()) {
    return absl::ResourceExhaustedError("the cluster has " + std::to_string(Leases::kClaimsMax) +
                                        " holders and waiters, the maximum: release some leases");
  }
  const Leases::Line* const line = state.find(name);
  if (line == nullptr)
    return absl::AlreadyExistsError("the lease was taken, but is free now: try again");
  const NodeId node = line->claims.front().node;
  return absl::AlreadyExistsError("the lease is held" +
                                  (node == NodeId() ? "" : " at node " + to_string(node)) +
                                  ", with the token " + std::to_string(line->token));
}

Leaser::Leaser() = default;

Leaser::~Leaser() {
  for (const auto& [id, claimant] : claimants_) {
    if (claimant->grant != nullptr) claimant->grant->has_ended = true;
  }
}

void Leaser::take(std::string name, LeaseOptions options, std::shared_ptr<NodeLink> link,
                  Taken done) {
  take_until(nullptr, std::move(name), options, std::move(link), std::move(done));
}

void Leaser::take_until(CancellationPtr cancellation, std::string name, LeaseOptions options,
                        std::shared_ptr<NodeLink> link, Taken done) {
  if (absl::Status terms = leases::check_terms(name, options.duration); !terms.ok()) {
    return done(std::move(terms));
  }
  if (cancellation != nullptr) {
    cancellation->listen([this, link] {
      link->run([this](const absl::StatusOr<NodeLink::Decorations>& running) {
        if (running.ok() && context_ != nullptr) look_at_ = context_->now();
      });
    });
  }
  auto claimant = std::make_unique<Claimant>(Claimant{std::move(name), options, std::move(link),
                                                      std::move(done), std::move(cancellation)});
  read_component<Leases>(context_, [this, own = std::move(claimant)](const auto& found) mutable {
    if (found.ok() && context_ != nullptr) return claim(std::move(own));
    own->taken(found.ok() ? absl::CancelledError("the node has stopped") : found.status());
  });
}

void Leaser::claim(std::unique_ptr<Claimant> claimant) {
  Claimant& own = *claimant;
  own.claim = draw_id(*context_);
  own.asked_at.reset();
  claimants_[own.claim] = std::move(claimant);
  const bool waits = own.options.wait > Duration::zero();
  append(own, append_to<Leases>(leases::Change(leases::Take{
                  own.name, own.claim, context_->replica().id, own.options.duration, waits})));
}

void Leaser::release_claim(std::uint64_t claim, absl::AnyInvocable<void(absl::Status)> done) {
  const auto found = claimants_.find(claim);
  if (found == claimants_.end()) return done(absl::OkStatus());
  found->second->released = std::move(done);
  give_up(*found->second, absl::OkStatus());
}

// --- Entries -------------------------------------------------------------------------------------

// now() is the start of the turn, so it precedes the sending of the entry.
void Leaser::append(Claimant& claimant, AppendRequest request) {
  request.done = [this, claim = claimant.claim, asked_at = context_->now()](const auto& result) {
    on_appended(claim, asked_at, result.status());
  };
  claimant.is_appending = true;
  context_->append(std::move(request));
}

void Leaser::on_appended(std::uint64_t claim, Timestamp asked_at, const absl::Status& status) {
  const auto found = claimants_.find(claim);
  if (found == claimants_.end() || found->second->releases) return;
  Claimant& claimant = *found->second;
  claimant.is_appending = false;
  if (status.ok()) {
    claimant.asked_at = asked_at;
    claimant.append_at = asked_at.after(claimant.options.duration / 3);
  } else if (claimant.asked_at.has_value()) {
    claimant.append_at = context_->now().after(kPauseAfterFailure);
  } else {
    return give_up(claimant, status);
  }
  look_at(claimant, /*after_own_entry=*/true);
}

// The caller no longer wants the claim, which may exist even if its Take has failed.
void Leaser::give_up(Claimant& claimant, absl::Status why) {
  claimant.releases = true;
  append_release(claimant);
  if (claimant.taken) std::exchange(claimant.taken, nullptr)(std::move(why));
}

void Leaser::append_release(Claimant& claimant) {
  AppendRequest request =
      append_to<Leases>(leases::Change(leases::Release{claimant.name, claimant.claim}));
  request.done = [this, claim = claimant.claim](const auto& result) {
    const auto found = claimants_.find(claim);
    if (found == claimants_.end()) return;
    Claimant& own = *found->second;
    if (result.ok()) return end(own, absl::OkStatus());
    own.append_at = context_->now().after(kPauseBetweenReleases);
    look_at_ = std::min(look_at_, own.append_at);
    if (own.released) std::exchange(own.released, nullptr)(result.status());
  };
  claimant.append_at = Timestamp::max();
  context_->append(std::move(request));
}

void Leaser::end(Claimant& claimant, const absl::Status& why) {
  const std::unique_ptr<Claimant> gone = std::move(claimants_.extract(claimant.claim).mapped());
  if (gone->grant != nullptr) gone->grant->has_ended = true;
  if (gone->taken) gone->taken(why);
  if (gone->released) gone->released(why);
}

// --- What the state says -------------------------------------------------------------------------

void Leaser::on_event(DecorationContext& context, const Event& event) {
  if (claimants_.empty()) return;
  const auto* const applied = std::get_if<Applied>(&event);
  if (may_change<Leases>(event) || (applied != nullptr && applied->skipped == SkipReason::kTime)) {
    look_at_ = context.now();
  }
}

void Leaser::on_deadline(DecorationContext& /*context*/) {
  look_at_ = Timestamp::max();
  std::vector<std::uint64_t> claims;
  for (const auto& [claim, claimant] : claimants_) claims.push_back(claim);
  for (const std::uint64_t claim : claims) look_at(*claimants_.at(claim), false);
}

// The state has applied the entry that left after `asked_at`. If it still has the claim, that entry
// has restarted the countdown, and the claim cannot expire for a whole duration from then.
void Leaser::look_at(Claimant& claimant, bool after_own_entry) {
  const Timestamp now = context_->now();
  if (claimant.releases && now >= claimant.append_at) append_release(claimant);
  if (claimant.releases) return void(look_at_ = std::min(look_at_, claimant.append_at));
  if (!claimant.asked_at.has_value()) return;
  if (claimant.taken && is_cancelled(claimant.cancellation.get(), Fate::kUnknown))
    return give_up(claimant, cancelled_status(Fate::kUnknown));
  const Duration duration = claimant.options.duration;
  if (!claimant.give_up_at.has_value()) claimant.give_up_at = now.after(claimant.options.wait);
  const Leases* const state = context_->component<Leases>();
  const Place place = place_of(state, claimant, after_own_entry);
  if (place == Place::kGone) return on_claim_gone(claimant, *state);

  const Timestamp trusted_until = claimant.asked_at->after(trusted_part_of(duration));
  if (place == Place::kHolder && claimant.grant != nullptr) {
    claimant.grant->trusted_until = trusted_until;
  } else if (place == Place::kHolder && now < trusted_until) {
    claimant.grant.reset(new leases::Grant{claimant.link, claimant.claim,
                                           state->find(claimant.name)->token, trusted_until});
    std::exchange(claimant.taken, nullptr)(Lease(claimant.grant));
  }
  if (claimant.taken) {
    const bool is_behind = place == Place::kWaiter;
    const Timestamp end = claimant.give_up_at->after(is_behind ? Duration() : kConfirmWithin);
    // If the node's own entries do not get through, its state may be stale.
    const bool knows_why = is_behind && now < trusted_until;
    if (now >= end) {
      return give_up(claimant,
                     knows_why ? leases::why_not_taken(*state, claimant.name) : too_slow());
    }
    look_at_ = std::min(look_at_, end);
  }
  extend_if_due(claimant);
}

void Leaser::extend_if_due(Claimant& claimant) {
  const Timestamp now = context_->now();
  if (claimant.is_appending) return;
  if (now < claimant.append_at) return void(look_at_ = std::min(look_at_, claimant.append_at));
  AppendRequest request =
      append_to<Leases>(leases::Change(leases::Extend{claimant.name, claimant.claim}));
  // The lease counts from the start of an attempt, so a retry gains more than a slow attempt.
  request.deadline = now.after(trusted_part_of(claimant.options.duration));
  append(claimant, std::move(request));
}

// The Take made no claim, or the claim has expired.
void Leaser::on_claim_gone(Claimant& claimant, const Leases& state) {
  const bool still_waits = claimant.taken && context_->now() < *claimant.give_up_at;
  if (!still_waits || state.is_full()) {
    return end(claimant, leases::why_not_taken(state, claimant.name));
  }
  claim(std::move(claimants_.extract(claimant.claim).mapped()));
}

void Leaser::on_shut_down(DecorationContext& /*context*/) {
  context_ = nullptr;
  look_at_ = Timestamp::max();
  while (!claimants_.empty()) {
    end(*claimants_.begin()->second, absl::CancelledError("the node has stopped"));
  }
}

}  // namespace synod
