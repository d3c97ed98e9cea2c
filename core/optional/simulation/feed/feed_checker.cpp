#include "simulation/feed/feed_checker.hpp"

#include <algorithm>
#include <utility>

#include <synod/feed.hpp>
#include <synod/hash.hpp>

#include "protocol/values/text.hpp"

namespace synod::simulation {
namespace {

std::uint64_t effect_for_consumers(const EntryId& id, const Payload& payload) {
  return mix(hash_of(id) + synod::fingerprint(payload.bytes())) | 1u;
}

bool names_another_cluster(const FeedCall& call) {
  return call.options.cluster != ClusterId() && call.options.cluster != call.cluster;
}

}  // namespace

void FeedChecker::on_applied(NodeId node, RoundNum round, const Entry& entry, bool is_skipped) {
  on_loaded(node, round.previous());
  nodes_[node].reached = round;
  last_round_ = std::max(last_round_, round);
  const bool is_for_consumers = !is_skipped && entry.kind == EntryKind::kState;
  if (agrees(round, is_for_consumers ? effect_for_consumers(entry.id, entry.shared_content()) : 0))
    return;
  checker_.violation("I31", "node " + to_string(node) + " applies " + describe(entry) + " in " +
                                text::round(round) + ", where a feed has shown something else");
}

// A node that leaps forward has its state from elsewhere.
void FeedChecker::on_loaded(NodeId node, RoundNum round) {
  if (round > std::exchange(nodes_[node].reached, round)) allow_gaps(node, round);
  last_round_ = std::max(last_round_, round);
}

void FeedChecker::allow_gaps(NodeId node, RoundNum through) {
  nodes_[node].may_lack = std::max(nodes_[node].may_lack, through);
}

bool FeedChecker::agrees(RoundNum round, std::uint64_t effect) {
  if (effects_.size() <= round.value()) effects_.resize(round.value() + 1);
  std::optional<std::uint64_t>& known = effects_[round.value()];
  known = known.value_or(effect);
  return known == effect;
}

bool FeedChecker::has_entry(RoundNum after, RoundNum through) const {
  for (RoundNum round = after.next(); round <= through && round.value() < effects_.size();
       round = round.next()) {
    if (effects_[round.value()].value_or(0) != 0) return true;
  }
  return false;
}

void FeedChecker::on_answer(const FeedCall& call, const PageOrError& answer) {
  const std::string wrong =
      answer.ok() ? check_page(call, *answer) : check_error(call, answer.status());
  if (wrong.empty()) return;
  checker_.violation("I31", "after " + text::round(call.after) + ", the feed of node " +
                                to_string(call.node) + " " + wrong);
}

std::string FeedChecker::check_page(const FeedCall& call, const FeedPage<Payload>& page) {
  if (names_another_cluster(call)) return "serves a position of another cluster";
  if (page.cluster != call.cluster) return "names the cluster " + to_string(page.cluster);
  if (page.through < call.after || page.through > last_round_) {
    return "ends its page at " + text::round(page.through);
  }
  if (page.entries.empty() && has_entry(call.after, call.acknowledged)) {
    return "has nothing new, although " + text::round(call.acknowledged) + " was acknowledged";
  }
  std::uint64_t bytes = 0;
  for (const Followed<Payload>& each : page.entries) {
    if (bytes > call.options.bytes_max) return "goes on after a full page";
    bytes += each.entry.size();
  }
  return check_rounds(call.after, page);
}

std::string FeedChecker::check_rounds(RoundNum after, const FeedPage<Payload>& page) {
  auto next = page.entries.begin();
  for (RoundNum round = after.next(); round <= page.through; round = round.next()) {
    if (next == page.entries.end() || next->round != round) {
      if (!agrees(round, 0)) return "leaves out " + text::round(round);
      continue;
    }
    if (!agrees(round, effect_for_consumers(next->id, next->entry))) {
      return "has an entry in " + text::round(round) + " that no state has applied there";
    }
    ++next;
  }
  return next == page.entries.end() ? "" : "has " + text::round(next->round) + " out of order";
}

// The codes are those that the comment of async_follow() lists.
std::string FeedChecker::check_error(const FeedCall& call, const absl::Status& error) {
  if (absl::IsInvalidArgument(error) ||
      (absl::IsFailedPrecondition(error) && !names_another_cluster(call))) {
    return "blames the consumer: " + error.ToString();
  }
  if (!absl::IsOutOfRange(error)) return {};
  const RoundNum before_gap = round_before_gap(error);
  if (before_gap < call.after || has_entry(call.after, before_gap)) {
    return "sends the consumer on to " + text::round(before_gap);
  }
  if (before_gap < nodes_[call.node].may_lack) return {};
  return "has a gap without a cause: " + std::string(error.message());
}

}  // namespace synod::simulation
