#include "simulation/database/reference_copy.hpp"

#include <utility>

#include <synod/detail/state_adapter.hpp>
#include <synod/hash.hpp>
#include <synod/simulation/detail/applying.hpp>

#include "disk/tasks.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/snapshots/head_rows.hpp"

namespace synod::simulation {
namespace {

std::uint64_t print_of_table(const protocol::Origins& table) {
  std::uint64_t print = synod::fingerprint(to_payload(table).bytes());
  for (const HeadRow& row : table.keys().rows()) {
    print += mix(row.key + synod::fingerprint(row.value.bytes()));
  }
  return print;
}

absl::Status error_unless_empty(std::string_view failure) {
  return failure.empty() ? absl::OkStatus() : absl::InternalError(std::string(failure));
}

}  // namespace

RoundNum round_of(const HeadRows& rows) {
  return rows.contains(kHeadRow) ? RoundNum(ByteReader(rows.at(kHeadRow).bytes()).u64())
                                 : RoundNum(0);
}

// --- Following the log.

// False until the cluster is founded, and after a violation.
bool ReferenceCopy::begin() {
  if (!checker_.ok() || !checker_.genesis().has_value()) return false;
  if (!rounds_.empty()) return true;
  origins_ = protocol::Origins(checker_.genesis()->origins_max);
  add({.entry = {}, .skipped = SkipReason::kNoop});
  return checker_.ok();
}

void ReferenceCopy::follow(RoundNum round, const Entry& entry, std::optional<SkipReason> skipped) {
  if (!begin() || round.value() != rounds_.size()) return;
  Round next{.entry = entry, .skipped = skipped, .time_step = rounds_.back().time_step};
  next.log_digest = protocol::Learner::digest_after(rounds_.back().log_digest, round, entry);
  if (protocol::skip_reason(origins_, next.time_step, round, entry, skipped == SkipReason::kVoid) !=
      skipped) {
    checker_.violation("I10", "the first node to apply " + to_string(round) +
                                  " has another table of origins than the log gives");
  }
  add(std::move(next));
}

void ReferenceCopy::add(Round round) {
  const RoundNum number(rounds_.size());
  Round& added = rounds_.emplace_back(std::move(round));
  absl::StatusOr<Result> result = apply(copy_, number, true);
  if (!result.ok()) {
    return checker_.violation("S4", "the state or its database fails in " + name(number) + ": " +
                                        std::string(result.status().message()));
  }
  added.result = *std::move(result);
  if (added.result.outcome.has_value() && origins_.is_session(added.entry.id.origin)) {
    origins_.keep_outcome(added.entry.id, *added.result.outcome);
  }
  if (!added.skipped.has_value())
    origins_.remember(added.entry, added.result.outcome.transform(&Payload::bytes), copy_.format);
  added.origins = print_of_table(origins_);
}

absl::StatusOr<ReferenceCopy::Result> ReferenceCopy::apply(Copy& copy, RoundNum round, bool shows) {
  Result result;
  absl::Status status;
  const std::string thrown = adapter::caught("the state's constructor, or its database",
                                             [&] { status = change(copy, round, result); });
  status.Update(error_unless_empty(thrown));
  if (!status.ok()) return status;
  const Payload fields = disk::fields_of(*copy.state);
  if (fields.size() == 0) return absl::InternalError("the state does not serialise");
  const HeadRow head = protocol::head_row(round, {});
  if (status = copy.database->commit({&head, 1}); !status.ok()) return status;
  const absl::StatusOr<std::unique_ptr<DatabaseView>> view = copy.database->view();
  const absl::StatusOr<std::uint64_t> data = view.ok() ? (*view)->digest() : view.status();
  if (!data.ok()) return data.status();
  if (shows) state_->on_round({round, *copy.state, **view}, name(round));
  result.data = *data;
  result.fields = synod::fingerprint(fields.bytes());
  return result;
}

absl::Status ReferenceCopy::change(Copy& copy, RoundNum round, Result& result) {
  if (round == RoundNum(0)) {
    copy.type = state_->make_type();
    copy.files = state_->make_files();
    copy.database = copy.files->connect();
    if (absl::Status status = copy.database->open().status(); !status.ok()) return status;
  }
  const StoreStep step{round, rounds_.at(round.value()).entry, rounds_.at(round.value()).skipped};
  const Version first = checker_.genesis()->version;
  copy.format = disk::format_at(step, round == RoundNum(0) ? first.format : copy.format);
  copy.database->set_format(copy.format);
  const Payload fields = round == RoundNum(0) ? Payload() : disk::fields_of(*copy.state);
  std::optional<std::string> failure;
  for (;;) {
    if (absl::Status status = copy.database->begin(); !status.ok()) return status;
    if (&copy == &copy_ && copy.state != nullptr)
      copy.state->set_topic_listener(state_->topic_listener());
    failure = attempt(copy, step, first.state);
    if (failure.has_value()) break;
    copy.database->roll_back();
    copy.state = copy.type->make(copy.database.get());
    if (round != RoundNum(0) && !disk::load_fields(*copy.state, fields)) {
      return absl::InternalError("the state does not load what it has saved");
    }
  }
  if (Bytes bytes; !step.skipped.has_value() && copy.state->save_outcome(bytes))
    result.outcome = Payload::of(std::move(bytes));
  absl::Status status = copy.database->trouble();
  status.Update(error_unless_empty(*failure));
  status.Update(error_unless_empty(copy.state->fault()));
  return status;
}

std::optional<std::string> ReferenceCopy::attempt(Copy& copy, const StoreStep& step,
                                                  StateVersion first) {
  if (step.round != RoundNum(0)) {
    const Applying applying(step.round, step.entry);
    const std::optional<ApplyResult> result = disk::take_step(*copy.state, *copy.database, step);
    return result.has_value() ? std::optional(result->reason) : std::nullopt;
  }
  copy.state = copy.type->make(copy.database.get());
  return disk::migrate(*copy.database, [&] {
    std::string failure = copy.type->create(*copy.state);
    copy.state->set_version(first);
    return failure;
  });
}

// --- Comparing.

void ReferenceCopy::compare(NodeId node, After after, const HeadRows& rows, std::uint64_t digest) {
  if (!begin()) return;
  const RoundNum round = round_of(rows);
  const std::string whose = "the database of node " + to_string(node);
  if (round.value() >= rounds_.size()) {
    return checker_.violation(
        "I25", whose + " is at r" + to_string(round) + ", which no node has applied");
  }
  Round& known = rounds_[round.value()];
  state_->on_commit_compared(after == After::kRestore);
  const char* const when = after == After::kOpen       ? "when it opens, "
                           : after == After::kRollBack ? "after a rollback, "
                           : after == After::kRestore  ? "after it has loaded a snapshot, "
                                                       : "";
  const auto report = [&](const std::string& what, const std::string& why) {
    checker_.violation("I25", when + whose + " has " + what + " at " + name(round) +
                                  " than a copy that never crashed" + why);
  };
  if (digest != known.result.data) return report("other data", cause(round, after));
  if (synod::fingerprint(rows.at(kFieldsRow).bytes()) != known.result.fields)
    return report("other fields of the state", cause(round, After::kEntries));
  if (const std::string what = difference_of_rows(rows, known); !what.empty()) report(what, "");
}

std::string ReferenceCopy::difference_of_rows(const HeadRows& rows, Round& known) const {
  std::vector<HeadRow> listed;
  for (const auto& [key, value] : rows) {
    if (key == kHeadRow || key >= kSilenceRow) listed.push_back({key, value});
  }
  const std::optional<protocol::StoredHead> stored = protocol::decode_rows(listed);
  if (stored.has_value() && print_of_table(stored->head.origins) != known.origins)
    return "another table of origins";
  const std::span<const std::byte> bytes = rows.at(kHeadRow).bytes();
  auto head = protocol::decode_head(round_of(rows), bytes.subspan(sizeof(std::uint64_t)));
  if (!stored || !head || head->digest != known.log_digest || head->time_step != known.time_step)
    return "another head";
  head->attempts = 0;  // It depends on when the node's state moved to a database.
  const std::uint64_t print = synod::fingerprint(protocol::encode_head(*head));
  if (!known.head.has_value()) known.head = print;
  return known.head == print ? "" : "other members";
}

void ReferenceCopy::compare(NodeId node, RoundNum round, const std::optional<Payload>& outcome) {
  if (!begin() || round.value() >= rounds_.size()) return;
  const std::optional<Payload> known = rounds_[round.value()].result.outcome;
  state_->on_outcome_compared();
  if (outcome == known) return;
  const auto shown = [this](const std::optional<Payload>& each) {
    return each.has_value() ? state_->describe_outcome(*each) : "none";
  };
  checker_.violation("S2", "the outcome of " + name(round) + " is " + shown(outcome) + " at node " +
                               to_string(node) + ", and " + shown(known) +
                               " at a copy that never crashed" + cause(round, After::kEntries));
}

// A second copy that never crashes tells a state that is not deterministic from one that loses
// something.
std::string ReferenceCopy::cause(RoundNum round, After after) {
  Copy second;
  for (RoundNum at; at <= round; at = at.next()) {
    const absl::StatusOr<Result> result = apply(second, at, false);
    if (result.ok() && *result == rounds_[at.value()].result) continue;
    return ". Even two copies that never crash differ, first in " + name(at) +
           ": the state is not deterministic. Look for random(), a clock or an address, in SQL too";
  }
  if (after == After::kRestore) {
    return ". The snapshot omits or changes something: the pieces of a view must have all that its "
           "digest() covers";
  }
  if (after != After::kEntries) {
    return ". Probably the state writes outside the transaction, as through another connection, or "
           "commits by itself";
  }
  return ". The state depends on something that does not commit with the transaction: a write "
         "outside it, a member that serialize() omits, a temporary table, or an unordered "
         "container";
}

// "r17 (add 5)".
std::string ReferenceCopy::name(RoundNum round) const {
  const Round& known = rounds_.at(round.value());
  const std::string what = round == RoundNum(0)        ? "create()"
                           : known.skipped.has_value() ? "nothing for the state"
                           : observer_ != nullptr      ? observer_->describe(known.entry)
                                                       : describe(known.entry);
  return "r" + to_string(round) + " (" + what + ")";
}

}  // namespace synod::simulation
