// Why a node stops leading or campaigning, and what each reason ends.
#pragma once

#include <cstdint>

#include <synod/append.hpp>

namespace synod::protocol {

enum class StepDownReason : std::uint8_t {
  kOutranked,      // Another node has a higher ballot.
  kNoQuorum,       // No quorum has answered, or the rounds below the lead cannot be fetched.
  kRoundRefused,   // Voters have refused a proposal, and only a new ballot may propose another.
  kMayNotPropose,  // The node is no longer a member that may lead.
  kCampaignLost,
  kRollback,  // The node has found out that its journal has forgotten votes.
  kLoadsSnapshot,
  kHandsOver,
  kAskedTo,
  kStorage,
  kStateDropped,
  kShutdown,
  kPassive,  // The node may no longer vote. A leader steps down later in the turn: kMayNotPropose.
};

struct StepDownEffect {
  enum class Ends : std::uint8_t {
    kLead,      // With the appends of a leader. A campaign goes on, and may still win.
    kCampaign,  // The appends wait for the next one.
    kBoth,
    kAll,  // The lead, the campaign, and the appends even of a node that does not lead.
  };

  Ends ends;
  AppendErrorKind error;  // For the appends that fail.
  // Whether a leader that has had nothing chosen must then pause, as after a lost campaign.
  bool counts_as_loss;
};

[[nodiscard]] constexpr StepDownEffect effect_of(StepDownReason reason) {
  using enum StepDownEffect::Ends;
  using Error = AppendErrorKind;
  using Reason = StepDownReason;
  // clang-format off
  switch (reason) {
    case Reason::kOutranked:     return {kLead,     Error::kLost,      true};
    case Reason::kNoQuorum:      return {kLead,     Error::kNoQuorum,  false};
    case Reason::kRoundRefused:  return {kLead,     Error::kNoQuorum,  true};
    case Reason::kMayNotPropose: return {kLead,     Error::kWrongNode, false};
    case Reason::kCampaignLost:  return {kAll,      Error::kNoQuorum,  false};  // Or as the campaign says.
    case Reason::kRollback:
    case Reason::kLoadsSnapshot:
    case Reason::kHandsOver:     return {kBoth,     Error::kLost,      true};
    case Reason::kAskedTo:       return {kAll,      Error::kLost,      true};
    case Reason::kStorage:       return {kAll,      Error::kStorage,   false};
    case Reason::kStateDropped:  return {kAll,      Error::kNoState,   false};
    case Reason::kShutdown:      return {kAll,      Error::kShutDown,  false};
    case Reason::kPassive:       return {kCampaign, Error::kPassive,   false};
  }
  // clang-format on
  return {kAll, Error::kLost, false};
}

}  // namespace synod::protocol
