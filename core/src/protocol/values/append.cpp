#include <synod/append.hpp>

namespace synod {

bool AppendError::curable() const {
  // Repeating an entry that has taken effect is useless.
  if (fate == Fate::kHappened) return false;
  switch (kind) {
    case AppendErrorKind::kNoState:
    case AppendErrorKind::kLost:
    case AppendErrorKind::kNoQuorum:
    case AppendErrorKind::kOverloaded:
    case AppendErrorKind::kPassive:
    case AppendErrorKind::kRoundTaken:
    case AppendErrorKind::kStorage:
      return true;
    case AppendErrorKind::kClosed:
    case AppendErrorKind::kRangeFull:
    case AppendErrorKind::kDeadline:
    case AppendErrorKind::kDecoration:
    case AppendErrorKind::kWrongNode:
    case AppendErrorKind::kInvalid:
    case AppendErrorKind::kSessionEnded:
    case AppendErrorKind::kReleased:
    case AppendErrorKind::kShutDown:
    case AppendErrorKind::kTooLarge:
    case AppendErrorKind::kUnacceptable:
    case AppendErrorKind::kAlreadyApplied:
      return false;
  }
  return false;
}

std::string_view to_string(AppendErrorKind kind) {
  switch (kind) {
    case AppendErrorKind::kRangeFull:
      return "range-full";
    case AppendErrorKind::kDeadline:
      return "deadline";
    case AppendErrorKind::kDecoration:
      return "decoration";
    case AppendErrorKind::kNoState:
      return "no-state";
    case AppendErrorKind::kWrongNode:
      return "wrong-node";
    case AppendErrorKind::kInvalid:
      return "invalid";
    case AppendErrorKind::kClosed:
      return "closed";
    case AppendErrorKind::kLost:
      return "lost";
    case AppendErrorKind::kNoQuorum:
      return "no-quorum";
    case AppendErrorKind::kOverloaded:
      return "overloaded";
    case AppendErrorKind::kPassive:
      return "passive";
    case AppendErrorKind::kRoundTaken:
      return "round-taken";
    case AppendErrorKind::kShutDown:
      return "shut-down";
    case AppendErrorKind::kSessionEnded:
      return "session-ended";
    case AppendErrorKind::kReleased:
      return "released";
    case AppendErrorKind::kStorage:
      return "storage";
    case AppendErrorKind::kTooLarge:
      return "too-large";
    case AppendErrorKind::kUnacceptable:
      return "unacceptable";
    case AppendErrorKind::kAlreadyApplied:
      return "already-applied";
  }
  return "unknown";
}

std::string reason_of(const AppendError& error) {
  const auto meaning = [&]() -> std::string_view {
    switch (error.kind) {
      case AppendErrorKind::kRangeFull:
        return "every round in the requested range holds another entry";
      case AppendErrorKind::kDeadline:
        return "the time ran out";
      case AppendErrorKind::kDecoration:
        return "a decoration refused it";
      case AppendErrorKind::kNoState:
        return "the node has no state yet";
      case AppendErrorKind::kWrongNode:
        return "the node is not a member that may append";
      case AppendErrorKind::kInvalid:
        return "it is invalid";
      case AppendErrorKind::kClosed:
        return "its number was closed before it took effect, or an operator skipped it; a new "
               "attempt needs a new number";
      case AppendErrorKind::kLost:
        return "another node leads";
      case AppendErrorKind::kNoQuorum:
        return "no quorum agreed";
      case AppendErrorKind::kOverloaded:
        return "too many requests are waiting";
      case AppendErrorKind::kPassive:
        return "the node does not vote";
      case AppendErrorKind::kRoundTaken:
        return "another entry took its position in the log";
      case AppendErrorKind::kShutDown:
        return "the node has stopped";
      case AppendErrorKind::kSessionEnded:
        return "the session has ended";
      case AppendErrorKind::kReleased:
        return "the number was released";
      case AppendErrorKind::kStorage:
        return "the node's disk is full or hangs";
      case AppendErrorKind::kTooLarge:
        return "it is too large";
      case AppendErrorKind::kUnacceptable:
        return "the node's voter refused it";
      case AppendErrorKind::kAlreadyApplied:
        return "it took effect before";
    }
    return "unknown";
  };
  // For these kinds, the detail alone does not say what happened.
  const bool needs_both =
      error.kind == AppendErrorKind::kDeadline || error.kind == AppendErrorKind::kNoQuorum ||
      error.kind == AppendErrorKind::kPassive || error.kind == AppendErrorKind::kShutDown;
  if (error.detail.empty() || error.detail == meaning()) return std::string(meaning());
  return needs_both ? std::string(meaning()) + ": " + error.detail : error.detail;
}

std::string_view to_string(Fate fate) {
  switch (fate) {
    case Fate::kDidNotHappen:
      return "did-not-happen";
    case Fate::kUnknown:
      return "unknown";
    case Fate::kHappened:
      return "happened";
  }
  return "unknown";
}

}  // namespace synod
