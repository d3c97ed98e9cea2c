#include "groups/machine/lead_seeker.hpp"

#include <algorithm>

namespace synod::groups {
namespace {

constexpr Duration kFirstLeadPause = std::chrono::milliseconds(250);
constexpr std::uint32_t kLeadDoublingsMax = 10;
// A lead that has lasted this long was not contested.
constexpr Duration kLastingLead = std::chrono::minutes(1);

}  // namespace

void LeadSeeker::begin_anew(Duration spread) {
  spread_ = spread;
  failures_ = 0;
  has_worked_ = false;
  due_ = Timestamp::max();
}

void LeadSeeker::on(const TransferEnded& ended) {
  if (ended.successor != successor_) return;
  successor_ = NodeId();
  has_worked_ = false;
  if (!ended.failure.empty()) ++failures_;
}

void LeadSeeker::note_lead(bool leads, Timestamp now) {
  if (leads) {
    leads_since_ = std::min(leads_since_, now);
  } else if (leads_since_ != Timestamp::max()) {
    failures_ = now.since(leads_since_) < kLastingLead ? failures_ + 1 : 0;
    leads_since_ = Timestamp::max();
  }
}

Timestamp LeadSeeker::look(DecorationContext& context, const ReplicaView& view,
                           const Order& order) {
  const bool leads = view.leader.is_self();
  note_lead(leads, context.now());
  const bool gives = leads && !order.heirs.empty() && (has_worked_ || !order.spares_rest);
  const bool takes =
      order.should_lead && view.leader.is_another() && view.participation == Participation::kActive;
  if ((!gives && !takes) || successor_ != NodeId()) return due_ = Timestamp::max();
  if (due_ == Timestamp::max()) {
    // A machine that has just started should first serve all its groups.
    const Duration jitter = context.prng().between(spread_ / 2, spread_ * 3 / 2);
    due_ = context.now().after(kFirstLeadPause * (1 << std::min(failures_, kLeadDoublingsMax)) +
                               jitter);
  }
  if (context.now() < due_) return due_;
  successor_ = gives ? order.heirs[failures_ % order.heirs.size()] : view.id;
  context.transfer_leadership(successor_);
  return due_ = Timestamp::max();
}

}  // namespace synod::groups
