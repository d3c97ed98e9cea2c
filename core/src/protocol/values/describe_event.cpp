// Events as one line each.
#include <synod/replica.hpp>

#include "protocol/values/text.hpp"

namespace synod {
namespace {

std::string reason_of(SkipReason reason) {
  switch (reason) {
    case SkipReason::kNoop:
      return "noop";
    case SkipReason::kRepeat:
      return "repeat";
    case SkipReason::kClosed:
      return "closed";
    case SkipReason::kReleased:
      return "released";
    case SkipReason::kNoOrigin:
      return "no origin";
    case SkipReason::kTime:
      return "time";
    case SkipReason::kEarly:
      return "early";
    case SkipReason::kVoid:
      return "void";
    case SkipReason::kKeyRepeat:
      return "repeat by key";
    case SkipReason::kKeyReused:
      return "key reused";
    case SkipReason::kKeyOutOfDate:
      return "key out of date";
    case SkipReason::kNoRoomForKey:
      return "no room for the key";
  }
  return "unknown";
}

std::string name_of(DirectiveKind kind) {
  switch (kind) {
    case DirectiveKind::kPrepare:
      return "prepare";
    case DirectiveKind::kAccept:
      return "accept";
    case DirectiveKind::kCommit:
      return "commit";
  }
  return "unknown";
}

std::string failure(const AppendError& error) {
  std::string text(to_string(error.kind));
  text += ", ";
  text += to_string(error.fate);
  if (!error.detail.empty()) text += ": " + error.detail;
  return text;
}

template <class... Kinds>
bool is_one_of(const Event& event) {
  return (std::holds_alternative<Kinds>(event) || ...);
}

struct LineOfEvent {
  std::string operator()(const Started& e) const {
    return "started " + std::string(to_string(e.standing)) + ", applied " + text::round(e.applied);
  }
  std::string operator()(const StandingChanged& e) const {
    return std::string(to_string(e.before)) + " -> " + std::string(to_string(e.after));
  }
  std::string operator()(const ParticipationChanged& e) const {
    std::string line = std::string(to_string(e.before)) + " -> " + std::string(to_string(e.after));
    if (e.reason != PassiveReason::kNone) line += " (" + std::string(to_string(e.reason)) + ")";
    if (e.votes_from != RoundNum()) line += ", votes from " + text::round(e.votes_from);
    if (!e.detail.empty()) line += ": " + e.detail;
    return line;
  }
  std::string operator()(const Installed& e) const {
    return (e.is_resumed ? "resumed after " : "installed ") + text::round(e.round);
  }
  std::string operator()(const SkipEnded& e) const {
    if (e.failure.empty()) return "the entry of " + text::round(e.round) + " is void";
    return "did not skip " + text::round(e.round) + ": " + e.failure;
  }
  std::string operator()(const LeaderChanged& e) const {
    if (!e.leader.is_known()) return "reaches no leader";
    return "node " + to_string(e.leader.id()) + " leads at " + text::coord(e.leader.coord) +
           (e.leader.hops > 1 ? ", reached through node " + to_string(e.leader.via) : "");
  }
  std::string operator()(const TransferEnded& e) const {
    return "transfer to node " + to_string(e.successor) +
           (e.failure.empty() ? " done" : " failed: " + e.failure);
  }
  std::string operator()(const Upgraded& e) const {
    return "the cluster has version " + to_string(e.version) + " from " + text::round(e.round);
  }
  std::string operator()(const VersionsHeard& /*e*/) const {
    return "has asked for the members' versions";
  }
  std::string operator()(const FoundingEnded& e) const {
    return e.failure.empty() ? "founded cluster " + to_string(e.cluster) + " on command"
                             : "did not found a cluster: " + e.failure;
  }
  std::string operator()(const SilenceChanged& e) const {
    return "node " + to_string(e.node) + (e.is_silent ? " is silent" : " is heard again");
  }
  std::string operator()(const ClusterChanged& e) const {
    if (e.cluster == nullptr) return "no members from " + text::round(e.from);
    return "members from " + text::round(e.from) + ":" +
           text::listed(e.cluster->members, [](const Member& each) { return to_string(each.id); });
  }
  std::string operator()(const MemoryChanged& e) const {
    return "node " + to_string(e.node) +
           (e.memory == Incarnation(0) ? " does not vote"
                                       : " votes with memory " + to_string(e.memory)) +
           " from " + text::round(e.from);
  }
  std::string operator()(const Committed& e) const {
    return "committed " + text::round(e.run.first) + " " + text::coord(e.run.coord) +
           text::listed(e.run.entries, text::entry);
  }
  std::string operator()(const Applied& e) const {
    if (!e.skipped) return "applied " + text::placed(e.placed);
    return "skipped " + text::placed(e.placed) + " (" + reason_of(*e.skipped) + ")";
  }
  std::string operator()(const Gaps& e) const {
    if (e.gaps.empty()) return "no gaps";
    return "gaps" + text::listed(e.gaps, [](const GapRange& each) {
             return text::rounds(each.first, each.last);
           });
  }
  std::string operator()(const Directive& e) const {
    return "obeyed " + name_of(e.kind) + " " + text::round(e.round) + " " + text::coord(e.coord) +
           " of " + to_string(e.leader);
  }
  std::string operator()(const VoteReceived& e) const {
    std::string line = e.acceptance ? "acceptance" : "promise";
    line +=
        " of " + to_string(e.voter) + " for " + text::round(e.round) + " " + text::coord(e.coord);
    return line;
  }
  std::string operator()(const MandateWon& e) const {
    return "mandate " + text::coord(e.coord) + " from " + text::round(e.round);
  }
  std::string operator()(const MandateLost& e) const {
    std::string line = "mandate " + text::coord(e.coord) + " lost";
    if (e.to != CoordNum()) line += " to " + text::coord(e.to);
    return line;
  }
  std::string operator()(const Ejected& e) const {
    return "ejected at " + text::round(e.round) + ": " +
           (e.failure != nullptr ? e.failure->detail : e.reason);
  }
  std::string operator()(const AppendFailed& e) const {
    return "append " + text::id(e.id) + " failed: " + failure(e.error);
  }
  std::string operator()(const ReadReady& e) const {
    return "read " + std::to_string(e.ticket) + " ready";
  }
  std::string operator()(const ReadFailed& e) const {
    return "read " + std::to_string(e.ticket) + " failed: " + failure(e.error);
  }
  std::string operator()(const SnapshotTaken& e) const {
    if (!e.snapshot.has_value()) return "no snapshot";
    const auto pause = std::chrono::floor<std::chrono::milliseconds>(e.pause).count();
    return (e.snapshot->is_stub ? "stub of " : "snapshot of ") + text::round(e.snapshot->round) +
           (pause > 0 ? ", for which this node paused " + std::to_string(pause) + " ms" : "");
  }
  std::string operator()(const SnapshotFetched& e) const {
    return "fetched the snapshot of " + text::round(e.snapshot.round);
  }
  std::string operator()(const PeerProgress& e) const {
    return "peer " + to_string(e.node) + " settled to " + text::round(e.settled_to) +
           ", retained from " + text::round(e.retained_from);
  }
  std::string operator()(const RemovalComplete& e) const {
    return "removal complete at " + text::round(e.boundary);
  }
  std::string operator()(const Warning& e) const { return "warning: " + e.text; }
  std::string operator()(const Violation& e) const { return "violation: " + e.text; }
};

}  // namespace

bool is_notable(const Event& event) {
  return is_one_of<Started, ParticipationChanged, Installed, ClusterChanged, LeaderChanged, Ejected,
                   SnapshotTaken, RemovalComplete, SilenceChanged, Upgraded, Warning, Violation,
                   FoundingEnded, SkipEnded>(event);
}

std::string describe(const Event& event) { return std::visit(LineOfEvent{}, event); }

}  // namespace synod
