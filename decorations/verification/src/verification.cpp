#include <synod/decorations/verification.hpp>

#include <algorithm>
#include <utility>

#include <synod/fields.hpp>
#include <synod/retry.hpp>

#include "comparison.hpp"
#include "verification_note.hpp"

namespace synod {
namespace {

// A node that lags by more markers gets no answers until it has caught up.
constexpr std::size_t kComparisonsMax = 8;
// A node waits this many repeat_afters for silent acceptors, then calls the marker undecided.
constexpr int kPatience = 8;
// All nodes pause for a digest, so they work this many times as long in between.
constexpr int kWorkPerDigest = 100;
// How long the command `verify` waits for a result.
constexpr Duration kVerifyWait = std::chrono::seconds(4);

Payload payload_of(const verification::Note& note) { return to_payload(note); }

absl::StatusOr<std::string> verdict_line(const Verification::Result& result) {
  const std::string counts =
      " marker=" + to_string(result.round) + " agreed=" + std::to_string(result.agreed) +
      " acceptors=" + std::to_string(result.acceptors) +
      (result.differing.empty() ? "" : " differing=" + std::to_string(result.differing.size()));
  if (result.verdict == Verification::Verdict::kAgreed) return "verified" + counts;
  if (result.verdict == Verification::Verdict::kOdd) {
    return absl::DataLossError("this node's state differs from the majority's:" + counts);
  }
  return absl::UnavailableError((result.differing.empty()
                                     ? "too few nodes answered; check that all run and have the "
                                       "decoration verification:"
                                     : "the states differ; see the logs:") +
                                counts);
}

Entry marker_for(const Cluster& cluster) {
  verification::Marker marker;
  for (const Member& member : cluster.members) {
    if (member.roles.accept) marker.acceptors.push_back(member.id);
  }
  Entry entry;
  entry.tag = kMarkerTag;
  entry.payload = to_payload(marker);
  return entry;
}

}  // namespace

Verification::Verification() : Verification(Options{}) {}
Verification::Verification(Options options) : options_(options) {}
Verification::~Verification() = default;

std::unique_ptr<Verification> Verification::recommended() {
  auto made = std::make_unique<Verification>();
  made->gives_way_ = true;
  return made;
}

// --- Hooks ---------------------------------------------------------------------------------------

void Verification::on_event(DecorationContext& /*context*/, const Event& event) {
  if (context_ == nullptr) return;
  if (const auto* applied = std::get_if<Applied>(&event)) {
    on_applied(*applied);
  } else if (const auto* started = std::get_if<Started>(&event)) {
    // The state may come from a wrong snapshot, and a cluster at rest appends no marker by itself.
    applied_ = started->applied;
    const ReplicaView view = context_->replica();
    const bool may_be_a_copy = view.snapshots.saved || (view.is_on_disk && applied_ > RoundNum(0));
    if (may_be_a_copy) copy_ = context_->prng().next() | 1;
    wants_marker_ = wants_marker_ || (applied_ > RoundNum(0) && can_compare());
  } else if (const auto* installed = std::get_if<Installed>(&event)) {
    applied_ = installed->round;
    agreed_.clear();
    copy_ = context_->prng().next() | 1;
    comparisons_.clear();
    wants_marker_ = wants_marker_ || can_compare();
  } else if (std::holds_alternative<Ejected>(event)) {
    comparisons_.clear();
  }
}

void Verification::on_message(DecorationContext& /*context*/, NodeId from,
                              std::span<const std::byte> bytes) {
  verification::Note note;
  if (!from_bytes(bytes, note) || context_ == nullptr) return;
  if (const auto* wish = std::get_if<verification::Wish>(&note)) {
    // Otherwise the sender has yet to apply the last marker.
    if (last_marker_ <= wish->after) wants_marker_ = true;
  } else {
    on_report(from, std::get<verification::Report>(note));
  }
}

Timestamp Verification::deadline() const {
  if (context_ == nullptr) return Timestamp::max();
  Timestamp deadline = std::min(marker_deadline(), judge_at_);
  for (const Comparison& each : comparisons_) deadline = std::min(deadline, each.ask_at());
  return askers_.empty() ? deadline : std::min(deadline, askers_.front().give_up_at);
}

void Verification::on_deadline(DecorationContext& context) {
  const Timestamp now = context.now();
  if (marker_deadline() <= now) ask_for_marker();
  for (Comparison& each : comparisons_) {
    if (each.ask_at() > now) continue;
    const bool is_old = &each != &comparisons_.back();
    report(each, each.ask(now, options_.repeat_after, is_old), true);
    judge_at_ = now;
  }
  if (judge_at_ <= now) judge();
  answer_askers();
}

void Verification::on_shut_down(DecorationContext& /*context*/) {
  context_ = nullptr;
  answer_askers();
}

// --- The command ---------------------------------------------------------------------------------

void Verification::on_command(Command command) {
  if (command.words.size() > 1) {
    return command.done(absl::InvalidArgumentError("wrong arguments"));
  }
  if (context_ == nullptr) return command.done(absl::UnavailableError("the node is not running"));
  if (const ReplicaView view = context_->replica(); view.cluster && !view.cluster->find(view.id)) {
    return command.done(absl::FailedPreconditionError("this node is not a member: ask a member"));
  }
  askers_.push_back({applied_, context_->now().after(kVerifyWait), std::move(command)});
  verify_now();
}

void Verification::answer_askers() {
  for (Asker& asker : std::exchange(askers_, {})) {
    if (last_result_.has_value() && last_result_->round > asker.after) {
      asker.command.done(verdict_line(*last_result_));
    } else if (context_ == nullptr || context_->now() >= asker.give_up_at) {
      asker.command.done(absl::DeadlineExceededError(
          "no result in time: check that a node leads, and that all nodes have verification"));
    } else {
      askers_.push_back(std::move(asker));
    }
  }
}

// --- Markers -------------------------------------------------------------------------------------

void Verification::set_options(Options options) {
  if (context_ != nullptr) options.digest_version = options_.digest_version;
  options_ = options;
}

void Verification::verify_now() {
  wants_marker_ = true;
  // Outside of a hook, only a request wakes the node. A marker that must wait is appended in a
  // later turn: the next beat causes one.
  if (context_ != nullptr && marker_deadline() <= context_->now()) ask_for_marker();
}

bool Verification::can_compare() const {
  if (!context_->state().has_digest()) return false;
  const std::shared_ptr<const Cluster> cluster = context_->replica().cluster;
  return cluster == nullptr || cluster->members.size() > 1;
}

// Of the entries that take effect together, it sees only the last.
void Verification::on_applied(const Applied& applied) {
  const RoundNum before = std::exchange(applied_, applied.placed.round);
  if (applied.placed.entry.is_marker()) return on_marker(applied);
  if (applied.skipped.has_value() || !context_->state().has_digest()) return;
  const Timestamp now = context_->now();
  entries_ += applied_.above(before);
  if (options_.interval > Duration::zero()) {
    marker_at_ = std::min(marker_at_, std::max(now.after(options_.interval), rested_at_));
  }
  if (options_.entries > 0 && entries_ >= options_.entries) marker_at_ = std::min(marker_at_, now);
}

Timestamp Verification::marker_deadline() const {
  if (is_appending_ || (!wants_marker_ && marker_at_ == Timestamp::max())) return Timestamp::max();
  const Leader leader = context_->leader();
  if (wants_marker_ && leader.is_another()) return ask_again_at_;
  if (!leader.is_self()) return Timestamp::max();
  // Only the newest marker can eject a state, so its notes get time to arrive.
  const Timestamp closed_at = comparisons_.empty()
                                  ? Timestamp()
                                  : comparisons_.back().began_at().after(options_.repeat_after);
  return std::max({wants_marker_ ? Timestamp() : marker_at_, ask_again_at_, closed_at});
}

// Requires: a leader is known.
void Verification::ask_for_marker() {
  const Leader leader = context_->leader();
  const ReplicaView view = context_->replica();
  ask_again_at_ = context_->now().after(options_.repeat_after);
  if (leader.is_another()) {
    const Payload wish = payload_of(verification::Wish{applied_});
    return context_->send(std::span(&leader.via, 1), wish.bytes());
  }
  if (view.cluster == nullptr) return;
  if (!wants_marker_ && !can_compare()) return (void)(marker_at_ = Timestamp::max());
  AppendRequest request;
  request.entry = marker_for(*view.cluster);
  request.importance = Importance::kMaintainLeadership;
  request.retry = do_not_retry();
  request.done = [this](const absl::StatusOr<AppendReceipt>&) { is_appending_ = false; };
  is_appending_ = true;
  appended_at_ = context_->now();
  context_->append(std::move(request));
}

void Verification::on_marker(const Applied& applied) {
  verification::Marker marker;
  if (!from_bytes(applied.placed.entry.payload.bytes(), marker)) return;
  std::erase_if(agreed_, [&](const auto& each) {
    return !std::ranges::contains(marker.acceptors, each.first);
  });
  if (!context_->leader().is_self()) appended_at_.reset();
  last_marker_ = applied_;
  entries_ = 0;
  marker_at_ = Timestamp::max();
  wants_marker_ = false;
  judge_at_ = ask_again_at_ = context_->now();
  if (!applied.digest.has_value() && !std::exchange(warned_of_no_digest_, true)) {
    context_->warn("this node cannot be verified: its state gave no digest in round " +
                   to_string(applied_) +
                   ". Give the state a `std::uint64_t digest() const` that does not throw");
  }
  if (comparisons_.size() == kComparisonsMax) {
    // If markers follow each other quickly, none lives long enough to be called undecided.
    const Comparison& oldest = comparisons_.front();
    if (!last_result_.has_value() || last_result_->round < oldest.round()) {
      if (oldest.majority().empty()) conclude(oldest);
    }
    if (!comparisons_.empty()) comparisons_.erase(comparisons_.begin());
  }
  comparisons_.emplace_back(applied_, marker.acceptors, applied.digest, context_->now())
      .add(context_->replica().id, applied.digest, /*is_independent=*/true);
}

// --- Digests -------------------------------------------------------------------------------------

void Verification::report(const Comparison& comparison, std::span<const NodeId> to,
                          bool wants_answer) {
  const Payload note = payload_of(verification::Report{comparison.round(), options_.digest_version,
                                                       comparison.own(), wants_answer, copy_});
  context_->send(to, note.bytes());
}

// The node drops a report for a marker that it has not applied yet, and asks later.
void Verification::on_report(NodeId from, const verification::Report& received) {
  const auto comparison = std::ranges::find(comparisons_, received.round, &Comparison::round);
  if (comparison == comparisons_.end()) return;
  if (appended_at_.has_value() && *appended_at_ <= comparison->began_at()) {
    const Timestamp now = context_->now();
    rested_at_ = now.after(kWorkPerDigest * now.since(*std::exchange(appended_at_, std::nullopt)));
    if (options_.entries == 0) marker_at_ = std::max(marker_at_, rested_at_);
  }
  const bool is_comparable = received.version == options_.digest_version;
  const Comparison::Digest digest = is_comparable ? received.digest : std::nullopt;
  std::uint64_t& agreed = agreed_[from];
  if (digest.has_value() && digest == comparison->own()) agreed = received.copy;
  // If a state has agreed with this one since it was loaded, it diverged independently.
  comparison->add(from, digest, received.copy == 0 || received.copy == agreed);
  if (received.wants_answer) report(*comparison, std::span(&from, 1), false);
  judge_at_ = context_->now();
}

// --- Verdicts ------------------------------------------------------------------------------------

void Verification::judge() {
  judge_at_ = Timestamp::max();
  if (comparisons_.empty()) return;
  // Waiting prevents this race: 1. The node installs a snapshot. 2. In the same turn, before the
  // event Installed, a verdict on the old state comes. 3. The ejection hits the new state.
  const ReplicaView view = context_->replica();
  const Timestamp now = context_->now();
  if (view.applied != applied_ || view.snapshots.work == SnapshotWork::kFetching ||
      view.snapshots.work == SnapshotWork::kLoading) {
    judge_at_ = now.after(options_.repeat_after);
    return;
  }
  const auto newest = std::find_if(comparisons_.rbegin(), comparisons_.rend(), [&](const auto& c) {
    return !c.majority().empty() || c.is_complete() || is_overdue(c);
  });
  if (newest != comparisons_.rend()) conclude(*newest);
}

bool Verification::is_overdue(const Comparison& comparison) const {
  return context_->now().since(comparison.began_at()) >= kPatience * options_.repeat_after;
}

void Verification::conclude(const Comparison& comparison) {
  last_result_ = comparison.result();
  if (last_result_->verdict == Verdict::kAgreed) {
    ejections_ = 0;
    warned_of_difference_ = false;
    if (last_result_->agreed == last_result_->acceptors) copy_ = 0;
  } else if (last_result_->differing.empty()) {
    return;
  } else if (options_.ejections_max == 0) {
    warn_of(comparison, "This node keeps its state, because ejections_max is 0");
  } else if (last_result_->verdict == Verdict::kUndecided) {
    if (!comparison.is_complete() && !is_overdue(comparison)) return;
    // If a majority differs, it may have copied its states from one node, and so may the silent.
    const auto sources =
        comparison.majority().empty() ? comparison.silent() : std::vector<NodeId>();
    eject({.reason = comparison.describe() + ". No majority agrees with this node, whose state may "
                                             "still be the right one",
           .sources = sources,
           .may_be_right = true,
           .waits = sources.empty()});
  } else if (&comparison != &comparisons_.back()) {
    // If each node acted on a different marker, all could mark their states as wrong.
    warn_of(comparison, "This node ejects its state if the newest marker shows the same");
  } else {
    eject({comparison.describe(), comparison.witnesses()});
  }
}

void Verification::eject(Eject eject) {
  if (++ejections_ > options_.ejections_max) eject.waits = true;
  warned_of_difference_ = false;
  context_->eject(std::move(eject));
  comparisons_.clear();
}

void Verification::warn_of(const Comparison& comparison, const std::string& consequence) {
  if (std::exchange(warned_of_difference_, true)) return;
  context_->warn(comparison.describe() + ". " + consequence +
                 ". Check that all nodes run the same program, that apply() and digest() are "
                 "deterministic, and that serialize() omits nothing");
}

}  // namespace synod
