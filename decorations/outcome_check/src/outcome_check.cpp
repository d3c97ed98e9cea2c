#include <synod/decorations/outcome_check.hpp>

#include <algorithm>
#include <string>
#include <utility>

#include <synod/fields.hpp>

#include "outcome_report.hpp"
#include "relations.hpp"

namespace synod {
namespace {

// A node waits this many intervals for a majority that agrees with it.
constexpr int kIntervalsOfPatience = 5;
// A node that differs again within this time gains nothing by another state.
constexpr Duration kRepairLasts = std::chrono::hours(1);
// A machine may have thousands of groups, so each reports less often.
constexpr int kIntervalsOfGroup = 5;

std::vector<NodeId> other_members(DecorationContext& context) {
  std::vector<NodeId> members;
  for (const PeerStatus& peer : context.peers()) members.push_back(peer.id);
  return members;
}

std::string describe_difference(const Divergence& divergence) {
  std::string text = "the outcomes differ in round " + to_string(divergence.round) +
                     " or before, between this node and node" +
                     (divergence.nodes.size() == 1 ? "" : "s");
  for (const NodeId node : divergence.nodes) text.append(" ").append(to_string(node));
  return text;
}

}  // namespace

OutcomeCheck::OutcomeCheck() : OutcomeCheck(Options{}) {}
OutcomeCheck::OutcomeCheck(Options options) : options_(options) {}
OutcomeCheck::~OutcomeCheck() = default;

// --- Reports -------------------------------------------------------------------------------------

// The rounds that a start replays count too, so a wrong snapshot shows without a further entry.
void OutcomeCheck::on_event(DecorationContext& context, const Event& event) {
  const bool is_installed = std::holds_alternative<Installed>(event);
  if (!is_installed && !std::holds_alternative<Applied>(event) &&
      !std::holds_alternative<Started>(event))
    return;
  const OutcomeSums* const sums = context.state().outcome_sums();
  if (sums == nullptr) return;
  if (is_installed) follow_state(context);
  if (report_at_ != Timestamp::max() || sums->last().value == reported_sum_) return;
  const int intervals = context.shares_addresses() ? kIntervalsOfGroup : 1;
  report_at_ = context.now().after(intervals * options_.interval);
}

// A state that was dropped keeps its name, so that the others go on telling it their verdict.
void OutcomeCheck::follow_state(DecorationContext& context) {
  const std::uint64_t series = context.state().outcome_sums()->series();
  if (state_ != 0 && (series == series_ || context.replica().standing == Standing::kNoState))
    return;
  series_ = series;
  state_ = draw_id(context) | 1;
  reported_round_ = RoundNum(0);
  reported_sum_ = 0;
  give_up_at_ = Timestamp::max();
  const auto earlier = std::exchange(relations_, std::make_unique<outcome_check::Relations>());
  if (earlier != nullptr && earlier->has_difference()) show(context, false);
}

void OutcomeCheck::on_deadline(DecorationContext& context) {
  follow_state(context);
  const std::shared_ptr<const Cluster> cluster = context.replica().cluster;
  if (cluster != nullptr && relations_->keep_only(*cluster)) show(context, false);
  const bool is_disputed = relations_->has_difference();
  report_at_ = is_disputed ? context.now().after(options_.interval) : Timestamp::max();
  report(context, other_members(context), is_disputed ? RoundNum(0) : reported_round_, is_disputed);
  const OutcomeSums::Sum last = context.state().outcome_sums()->last();
  reported_round_ = last.round;
  reported_sum_ = last.value;
  judge(context);
}

void OutcomeCheck::report(DecorationContext& context, std::span<const NodeId> to, RoundNum since,
                          bool wants_answer) {
  const ReplicaView view = context.replica();
  if (to.empty() || view.cluster == nullptr) return;
  const outcome_check::Report note{context.state().outcome_sums()->since(since),
                                   wants_answer,
                                   state_,
                                   view.supported.newest.state,
                                   options_.outcome_version,
                                   relations_->accusations(view.id, *view.cluster)};
  context.send(to, to_payload(note).bytes());
}

void OutcomeCheck::on_message(DecorationContext& context, NodeId from,
                              std::span<const std::byte> bytes) {
  outcome_check::Report note;
  const OutcomeSums* const sums = context.state().outcome_sums();
  if (sums == nullptr || !from_bytes(bytes, note)) return;
  follow_state(context);
  if (relations_->meet(from, note.state)) show(context, false);
  const bool is_comparable = note.outcome_version == options_.outcome_version &&
                             note.state_version == context.replica().supported.newest.state;
  bool is_news = is_comparable && relations_->compare(from, note.sums, *sums);
  const auto accusation =
      std::ranges::find(note.accusations, state_, &outcome_check::Accusation::state);
  const bool is_accused = accusation != note.accusations.end();
  if (is_accused && relations_->believe(from, accusation->rounds)) is_news = true;
  if (is_news) {
    show(context, true);
    report_at_ = context.now();
  }
  if (note.wants_answer) report(context, std::span(&from, 1), RoundNum(0), false);
  const bool is_outvoted = is_accused && !accusation->majority.empty();
  if (is_outvoted && std::exchange(outvoted_, state_) != state_) {
    eject(context, {.reason = "the majority is against it", .sources = accusation->majority});
  } else if (!is_news) {
    judge(context);
  }
}

// --- Verdicts ------------------------------------------------------------------------------------

// Only a majority can tell that a state is wrong. Without one, no state is known to be right.
void OutcomeCheck::judge(DecorationContext& context) {
  if (!relations_->has_difference()) return (void)(give_up_at_ = Timestamp::max());
  const ReplicaView view = context.replica();
  if (view.cluster == nullptr || view.standing == Standing::kNoState || outvoted_ == state_) return;
  if (relations_->is_backed(view.id, *view.cluster)) {
    // The other node may be waiting for this verdict.
    if (std::exchange(give_up_at_, Timestamp::max()) != Timestamp::max())
      report_at_ = context.now();
    return;
  }
  give_up_at_ =
      std::min(give_up_at_, context.now().after(kIntervalsOfPatience * options_.interval));
  std::vector<NodeId> allies = relations_->possible_allies(*view.cluster);
  if (outcome_check::is_majority(allies, *view.cluster) && context.now() < give_up_at_) return;
  std::erase(allies, view.id);
  eject(context, {.reason = "no majority agrees with this node",
                  .sources = allies,
                  .may_be_right = true,
                  .waits = allies.empty()});
}

void OutcomeCheck::eject(DecorationContext& context, Eject eject) {
  if (std::exchange(ejected_, state_) != state_) {
    const Timestamp now = context.now();
    keeps_differing_ = now < std::exchange(repaired_at_, now.after(kRepairLasts));
  }
  eject.reason = describe_difference(relations_->divergence()) + ", and " + eject.reason;
  eject.waits = eject.waits || keeps_differing_;
  context.eject(std::move(eject));
}

void OutcomeCheck::show(DecorationContext& context, bool warns) const {
  if (!relations_->has_difference()) return context.show_divergence(nullptr);
  Divergence divergence = relations_->divergence();
  divergence.detail = describe_difference(divergence) +
                      ". Make apply() depend only on the state and the entry, and check that "
                      "serialize() omits nothing";
  if (warns) context.warn(divergence.detail);
  context.show_divergence(std::make_shared<const Divergence>(std::move(divergence)));
}

}  // namespace synod
