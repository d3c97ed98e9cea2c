#include <synod/decorations/outcome_check.hpp>

#include <algorithm>
#include <memory>
#include <string>
#include <tuple>
#include <utility>

#include <synod/fields.hpp>

namespace synod {
namespace outcome_check {

struct Sample {
  RoundNum round;
  std::uint32_t hash = 0;

  static auto fields(auto& m) { return std::tie(m.round, m.hash); }
};

// The samples of one interval, by ascending round. It has at least one.
struct Batch {
  std::vector<Sample> samples;
  Timestamp due;  // To be sent then, or forgotten if it was sent.
  bool is_sent = false;
};

// The only note. It may be lost, and may come twice or late.
struct Report {
  std::vector<Sample> samples;
  bool is_answer = false;  // To a report that had another hash for this round.
  std::uint64_t state = 0;
  StateVersion state_version = 0;
  std::uint32_t outcome_version = 0;

  static auto fields(auto& m) {
    return std::tie(m.samples, m.is_answer, m.state, m.state_version, m.outcome_version);
  }
};

// A node that lags sends its hashes later, so the others must keep theirs.
constexpr Duration kKeptFor = std::chrono::minutes(1);
constexpr std::size_t kBatchSamplesMax = 16'384;

}  // namespace outcome_check

OutcomeCheck::OutcomeCheck() : OutcomeCheck(Options{}) {}
OutcomeCheck::OutcomeCheck(Options options) : options_(options) {}
OutcomeCheck::~OutcomeCheck() = default;

void OutcomeCheck::on_event(DecorationContext& context, const Event& event) {
  if (const auto* const applied = std::get_if<Applied>(&event)) {
    if (!applied->outcome_hash.has_value()) return;
    if (batches_.empty() || batches_.back().is_sent) {
      batches_.push_back({{}, context.now().after(options_.interval)});
    }
    std::vector<outcome_check::Sample>& samples = batches_.back().samples;
    if (samples.size() < outcome_check::kBatchSamplesMax) {
      samples.push_back({applied->placed.round, *applied->outcome_hash});
    }
  } else if (const auto* const installed = std::get_if<Installed>(&event)) {
    if (installed->is_resumed) return;
    batches_.clear();
    state_ = 0;
    if (!std::exchange(differences_, {}).empty()) show(context, false);
  }
}

Timestamp OutcomeCheck::deadline() const {
  return batches_.empty() ? Timestamp::max() : std::min(batches_.front().due, batches_.back().due);
}

void OutcomeCheck::on_deadline(DecorationContext& context) {
  const Timestamp now = context.now();
  std::erase_if(batches_, [now](const auto& batch) { return batch.is_sent && batch.due <= now; });
  if (batches_.empty() || batches_.back().due > now) return;
  outcome_check::Batch& batch = batches_.back();
  batch.is_sent = true;
  batch.due = now.after(outcome_check::kKeptFor);
  std::vector<NodeId> members;
  for (const PeerStatus& peer : context.peers()) members.push_back(peer.id);
  if (!members.empty()) send(context, members, {batch.samples});
}

void OutcomeCheck::send(DecorationContext& context, std::span<const NodeId> to,
                        outcome_check::Report report) {
  if (state_ == 0) state_ = draw_id(context) | 1;
  report.state = state_;
  report.state_version = context.replica().supported.newest.state;
  report.outcome_version = options_.outcome_version;
  context.send(to, to_payload(report).bytes());
}

const outcome_check::Sample* OutcomeCheck::find(RoundNum round) const {
  const auto batch = std::ranges::find_if(
      batches_, [round](const auto& each) { return each.samples.back().round >= round; });
  if (batch == batches_.end()) return nullptr;
  const auto sample =
      std::ranges::lower_bound(batch->samples, round, {}, &outcome_check::Sample::round);
  return sample->round == round ? &*sample : nullptr;
}

void OutcomeCheck::on_message(DecorationContext& context, NodeId from,
                              std::span<const std::byte> bytes) {
  outcome_check::Report report;
  if (!from_bytes(bytes, report)) return;
  const auto known = differences_.find(from);
  if (known != differences_.end() && known->second.state != report.state) {
    differences_.erase(known);
    show(context, false);
  }
  const bool is_comparable = report.outcome_version == options_.outcome_version &&
                             report.state_version == context.replica().supported.newest.state;
  const auto differing = std::ranges::find_if(report.samples, [this](const auto& theirs) {
    const outcome_check::Sample* const own = find(theirs.round);
    return own != nullptr && own->hash != theirs.hash;
  });
  if (!is_comparable || differing == report.samples.end()) return;
  // The other node may have got this one's report before it had applied the round.
  if (!report.is_answer) send(context, std::span(&from, 1), {{*find(differing->round)}, true});
  if (differences_.try_emplace(from, Difference{differing->round, report.state}).second)
    show(context, true);
}

void OutcomeCheck::show(DecorationContext& context, bool warns) const {
  if (differences_.empty()) return context.show_divergence(nullptr);
  Divergence divergence{RoundNum::max()};
  std::string nodes = differences_.size() == 1 ? "node" : "nodes";
  for (const auto& [node, difference] : differences_) {
    divergence.round = std::min(divergence.round, difference.round);
    divergence.nodes.push_back(node);
    nodes.append(" ").append(to_string(node));
  }
  divergence.detail =
      "the outcomes differ from round " + to_string(divergence.round) +
      " on, between this node and " + nodes +
      ". Make apply() depend only on the state and the entry, and check that serialize() omits "
      "nothing. Then keep one state, and start the other nodes with empty directories, one at a "
      "time";
  if (warns) context.warn(divergence.detail);
  context.show_divergence(std::make_shared<const Divergence>(std::move(divergence)));
}

}  // namespace synod
