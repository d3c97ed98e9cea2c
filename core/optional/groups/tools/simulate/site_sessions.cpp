// The clients of SiteWorkload that have a session, one for each group.
#include <utility>

#include <synod/status.hpp>

#include "groups/tools/simulate/site_workload.hpp"

namespace synod::groups::simulated {
namespace {

// Some sessions end in a run, and others last through it.
constexpr Duration kSiteSessionMax = std::chrono::seconds(20);
// Long enough for a move or a restart to come between two copies.
constexpr Duration kSiteCopiesWithin = std::chrono::seconds(4);

}  // namespace

void SiteWorkload::append_in_session(SimulatedMachine& machine, GroupId group) {
  Origin& session = sessions_.try_emplace(group, prng_.next()).first->second;
  if (session.row().is_nil()) return open_session(machine, group);
  Entry entry;
  entry.kind = EntryKind::kState;
  entry.payload = Payload::copy_of(label_of(group) + std::to_string(++appends_));
  session.name(entry);
  send_copy(machine, group, entry);
  for (std::uint64_t copies = prng_.below(3); copies > 0; --copies) {
    const Duration within = kSiteCopiesWithin / (1 << prng_.below(8));
    site_.after(prng_.between(Duration(1), within), lane_, [this, group, entry] {
      SimulatedMachine& other = *machines_[any_member(group).value() - 1];
      if (other.is_ready()) send_copy(other, group, entry);
    });
  }
}

void SiteWorkload::open_session(SimulatedMachine& machine, GroupId group) {
  const OpenOrigin open{sessions_.at(group).nonce(),
                        prng_.between(kSessionTimeoutMin, kSiteSessionMax)};
  const Answer answer = call(machine, group, "open a session");
  with_node(machine, group, answer, [this, group, open, answer](RunnerNode& node) {
    const auto done = [this, group, open, answer,
                       &node](const absl::StatusOr<AppendReceipt>& result) {
      Origin& session = sessions_.at(group);
      if (result.ok() && session.nonce() == open.nonce && session.row().is_nil())
        session.found(node.runner().origin_of(open.nonce).value_or(OriginId()));
      answer(result.status());
    };
    node.append(entry_of(open), kCallTimeout, done);
  });
}

// The audit sees it if two copies take effect.
void SiteWorkload::send_copy(SimulatedMachine& machine, GroupId group, const Entry& entry) {
  const Answer answer = call(machine, group, "append " + describe(entry));
  const auto done = [this, group, id = entry.id,
                     answer](const absl::StatusOr<AppendReceipt>& result) {
    Origin& session = sessions_.at(group);
    // A receipt without a round is that of a repeat.
    acknowledged_ += result.ok() && result->round != RoundNum() ? 1 : 0;
    if (prng_.chance(0.5)) session.release(id);
    const std::optional<AppendError> error = append_error(result.status());
    const bool has_ended = error.has_value() && error->kind == AppendErrorKind::kSessionEnded;
    if (has_ended && session.row() == id.origin) session = Origin(prng_.next());
    answer(result.status());
  };
  with_node(machine, group, answer,
            [entry, done](RunnerNode& node) { node.append(entry, kCallTimeout, done); });
}

}  // namespace synod::groups::simulated
