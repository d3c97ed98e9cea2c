// What outlasts a campaign: how it went, and how long the node must pause before the next one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include <synod/append.hpp>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Two candidates can outbid each other for ever (Lamport, "Paxos Made Simple", section 2.4). A
// random pause after each loss, which grows with the losses in a row, lets one of them finish.
class CampaignHistory {
 public:
  explicit CampaignHistory(Shared& shared) : shared_(shared) {}

  // --- The last campaign, which may still be running.
  void begin();
  void note_conflict() { was_outranked_ = true; }
  void note_abstention(Refusal refusal) { abstentions_.push_back(std::move(refusal)); }
  [[nodiscard]] Timestamp began_at() const { return began_at_; }
  // Why it has failed, for the appends that have waited for it.
  [[nodiscard]] AppendError error() const;

  // --- The pause.
  void lose();
  void win() { has_worked_ = false; }
  // An entry is chosen, so the pauses start over.
  void forgive() {
    losses_ = 0;
    has_worked_ = true;
  }
  // The node has lost the lead. If it has had nothing chosen, that counts as a lost campaign.
  // Otherwise nodes could take the lead from each other for ever, without any pause.
  void lose_lead();
  [[nodiscard]] std::uint32_t losses() const { return losses_; }
  [[nodiscard]] Timestamp pauses_until() const { return pauses_until_; }
  void end_pause_by(Timestamp latest) { pauses_until_ = std::min(pauses_until_, latest); }

 private:
  Shared& shared_;
  Timestamp began_at_;
  bool was_outranked_ = false;
  std::vector<Refusal> abstentions_;
  std::uint32_t losses_ = 0;
  bool has_worked_ = true;  // Something was chosen since the last win.
  Timestamp pauses_until_;

  SYNOD_RECORDED(began_at_, was_outranked_, abstentions_, losses_, has_worked_, pauses_until_);
};

}  // namespace synod::protocol
