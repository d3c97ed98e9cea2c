#include <synod/append.hpp>

namespace synod {
namespace {

struct ErrorFacts {
  std::string_view name;
  std::string_view meaning;
  bool is_curable = false;
};

ErrorFacts facts_of(AppendErrorKind kind) {
  constexpr bool kCurable = true;
  switch (kind) {
    case AppendErrorKind::kRangeFull:
      return {"range-full", "every round in the requested range holds another entry"};
    case AppendErrorKind::kDeadline:
      return {"deadline", "the time ran out"};
    case AppendErrorKind::kDecoration:
      return {"decoration", "a decoration refused it"};
    case AppendErrorKind::kNoState:
      return {"no-state", "the node has no state yet", kCurable};
    case AppendErrorKind::kWrongNode:
      return {"wrong-node", "the node is not a member that may append"};
    case AppendErrorKind::kInvalid:
      return {"invalid", "it is invalid"};
    case AppendErrorKind::kClosed:
      return {"closed",
              "its number was closed before it took effect, or an operator skipped it; a new "
              "attempt needs a new number"};
    case AppendErrorKind::kLost:
      return {"lost", "another node leads", kCurable};
    case AppendErrorKind::kNoQuorum:
      return {"no-quorum", "no quorum agreed", kCurable};
    case AppendErrorKind::kOverloaded:
      return {"overloaded", "too many requests are waiting", kCurable};
    case AppendErrorKind::kPassive:
      return {"passive", "the node does not vote", kCurable};
    case AppendErrorKind::kRoundTaken:
      return {"round-taken", "another entry took its position in the log", kCurable};
    case AppendErrorKind::kShutDown:
      return {"shut-down", "the node has stopped"};
    case AppendErrorKind::kSessionEnded:
      return {"session-ended", "the session has ended"};
    case AppendErrorKind::kReleased:
      return {"released", "the number was released"};
    case AppendErrorKind::kStorage:
      return {"storage", "the node's disk is full or hangs", kCurable};
    case AppendErrorKind::kTooLarge:
      return {"too-large", "it is too large"};
    case AppendErrorKind::kUnacceptable:
      return {"unacceptable", "the node's voter refused it"};
    case AppendErrorKind::kAlreadyApplied:
      return {"already-applied", "it took effect before"};
    case AppendErrorKind::kReused:
      return {"reused", "another entry has taken effect with the same key or number"};
    case AppendErrorKind::kKeyOutOfDate:
      return {"key-out-of-date", "the key is older than those that the cluster remembers"};
  }
  return {"unknown", "unknown"};
}

}  // namespace

bool AppendError::curable() const {
  // Repeating an entry that has taken effect is useless.
  if (fate == Fate::kHappened) return false;
  return facts_of(kind).is_curable;
}

std::string_view to_string(AppendErrorKind kind) { return facts_of(kind).name; }

std::string reason_of(const AppendError& error) {
  const std::string_view meaning = facts_of(error.kind).meaning;
  // For these kinds, the detail alone does not say what happened.
  const bool needs_both =
      error.kind == AppendErrorKind::kDeadline || error.kind == AppendErrorKind::kNoQuorum ||
      error.kind == AppendErrorKind::kPassive || error.kind == AppendErrorKind::kShutDown;
  if (error.detail.empty() || error.detail == meaning) return std::string(meaning);
  return needs_both ? std::string(meaning) + ": " + error.detail : error.detail;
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
