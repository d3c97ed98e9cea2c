#include <synod/event.hpp>
#include <synod/replica_view.hpp>

namespace synod {

std::string_view to_string(Standing standing) {
  switch (standing) {
    case Standing::kNoState:
      return "no-state";
    case Standing::kLagging:
      return "lagging";
    case Standing::kFollowing:
      return "following";
    case Standing::kLeading:
      return "leading";
  }
  return "unknown";
}

std::string_view to_string(Participation participation) {
  switch (participation) {
    case Participation::kPassive:
      return "passive";
    case Participation::kPartiallyActive:
      return "partially-active";
    case Participation::kActive:
      return "active";
  }
  return "unknown";
}

std::string_view to_string(PassiveReason reason) {
  switch (reason) {
    case PassiveReason::kNone:
      return "none";
    case PassiveReason::kGenesis:
      return "genesis";
    case PassiveReason::kMemoryLost:
      return "memory-lost";
    case PassiveReason::kNotMember:
      return "not-member";
    case PassiveReason::kStorage:
      return "storage";
    case PassiveReason::kRepairing:
      return "repairing";
  }
  return "unknown";
}

std::string_view to_string(FailureKind kind) {
  switch (kind) {
    case FailureKind::kThrew:
      return "threw";
    case FailureKind::kDied:
      return "died";
    case FailureKind::kHangs:
      return "hangs";
    case FailureKind::kHeld:
      return "held";
  }
  return "unknown";
}

std::string_view to_string(PeerLink link) {
  switch (link) {
    case PeerLink::kDown:
      return "down";
    case PeerLink::kIncomingOnly:
      return "incoming-only";
    case PeerLink::kUp:
      return "up";
  }
  return "?";
}

}  // namespace synod
