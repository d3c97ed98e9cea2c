// A careless operator restarts nodes with the new program or the old one, and asks for the upgrade
// at any moment. The old program is the present one, limited to an earlier version. If that lacks
// kOldestLiveFormat, it only makes old data: all nodes leave it together, and crash around the
// raise that follows.
//
// The run fails if the old program gets an entry or a snapshot of a later version to decode. It
// also fails if the upgrade happens while a member has run only the old program, or a failed state,
// since the operator asked. A node that became a member after the question is exempt. The newest
// format may also come unasked, but only if all members were ready for it in one survey.
#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include <synod/status.hpp>

#include "base/add_once.hpp"
#include "simulation/faults/fault_family.hpp"
#include "simulation/simulation.hpp"

namespace synod::simulation {
namespace {

// Half of the runs begin at the last format before the newest, the others at any earlier one.
std::uint8_t draw_old_format(Prng& prng) {
  constexpr std::uint64_t kEarlier = kNewestFormat - 1 - kOldestFormat;
  return static_cast<std::uint8_t>(kOldestFormat + std::min(prng.below(2 * kEarlier), kEarlier));
}

class UpgradeFaults final : public FaultFamily {
 public:
  using FaultFamily::FaultFamily;

  void before_founding() override {
    if (!stage_.plan.faults.has(Fault::kUpgrade)) return;
    stage_.world.has_new_entries = !brings_its_own_state(stage_.world.options);
    old_format_ = draw_old_format(stage_.prng);
    // One old founder keeps the cluster at its version, unless a quorum may found it.
    const bool may_mix = !makes_old_data() && !stage_.world.options.replica.found_by_quorum;
    if (may_mix && stage_.prng.chance(0.3))
      new_ = stage_.prng.next() & ~set_of(stage_.any_node().id());
    clusters_ = {members_of(stage_.world.cluster)};
    stage_.world.program = [this](NodeId node, VersionRange own) { return program_of(node, own); };
  }

  void begin() override {
    if (stage_.world.program) act_later();
  }
  bool strike(Fault /*fault*/) override { return false; }

  // If no upgrade can be in the log, the cluster must work with its mix of programs.
  void heal() override {
    if (!may_have_upgraded()) return;
    new_ = ~NodeSet{0};
    for (const auto& node : stage_.nodes) {
      const bool is_new = node->ready() && node->view().supported.newest == newest_;
      if (stage_.heals(node->id()) && node->up() && !is_new) stage_.kill(*node);
    }
  }

  void before_restart(SimulatedNode& node) override {
    if (node.stopped().message().find("newer program") == std::string::npos) return;
    if (!may_have_upgraded())
      report(node.id(), " stopped for its version, but there was no upgrade");
    new_ |= set_of(node.id());
  }

  void on_delivery(NodeId to, const Received& received) override {
    const auto* const answer = std::get_if<protocol::VersionAnswer>(&received.message);
    if (answer == nullptr || answer->health != StateHealth::kSound) return;
    if (answer->newest.format != newest_.format) return;
    ready_in_survey_[answer->nonce] |= (set_of(received.from) | set_of(to)) & ran_new_;
  }

  void on_event(NodeId node, const Event& event) override {
    if (const auto* const change = std::get_if<ClusterChanged>(&event)) {
      add_once(clusters_, members_of(*change->cluster));
      if (change->from > settled_at_attempt_) obstacles_ &= members_of(*change->cluster);
    }
    const auto* const upgraded = std::get_if<Upgraded>(&event);
    if (awaits_raise_ && (upgraded != nullptr || std::holds_alternative<MandateWon>(event)))
      crash_soon();
    if (upgraded != nullptr) check(node, *upgraded);
  }

 private:
  [[nodiscard]] bool makes_old_data() const { return old_format_ < kOldestLiveFormat; }
  [[nodiscard]] bool includes_a_cluster(NodeSet nodes) const {
    return std::ranges::any_of(clusters_, [nodes](NodeSet all) { return (all & ~nodes) == 0; });
  }
  [[nodiscard]] bool may_have_upgraded() const {
    return attempts_ > 0 || includes_a_cluster(ran_new_);
  }
  // The survey of a lone member needs no message.
  [[nodiscard]] bool were_all_ready() const {
    const auto is_lone = [this](NodeSet all) {
      return std::has_single_bit(all) && (all & ran_new_) != 0;
    };
    return std::ranges::any_of(clusters_, is_lone) ||
           std::ranges::any_of(ready_in_survey_, [this](const auto& survey) {
             return includes_a_cluster(survey.second);
           });
  }

  void check(NodeId node, const Upgraded& upgraded) {
    awaits_raise_ = false;
    const Version version = upgraded.version;
    const auto first = rounds_.try_emplace({version.format, version.state}, upgraded.round).first;
    if (first->second != upgraded.round) report(node, " upgrades in another round");
    const bool needs_no_operator =
        version.state == old_state_ && (version.format == old_format_ || were_all_ready());
    if (needs_no_operator) return;
    has_obeyed_ = true;
    if (attempts_ == 0) report(node, " upgrades, although every attempt had failed for certain");
    stage_.world.upgraded_to = version.state;
    for (const NodeId member : stage_.ids_in(obstacles_))
      report(member, " has not run a sound new program since the upgrade was asked for");
  }

  VersionRange program_of(NodeId node, VersionRange own) {
    if (!brings_its_own_state(stage_.world.options)) own.newest.state = 1;
    newest_ = own.newest;
    old_state_ = own.oldest.state;
    if (has(new_, node)) {
      ran_new_ |= set_of(node);
      obstacles_ &= ~set_of(node);
      return own;
    }
    // Format 6 has no version for the state.
    const std::uint8_t least = own.oldest.state == 0 ? kOldestFormat : kOldestFormat + 1;
    return {own.oldest, {std::max(old_format_, least), own.oldest.state}};
  }

  void act_later() {
    const int slower = has_obeyed_ ? 8 : 1;
    stage_.later(slower * stage_.prng.between(Duration(1), stage_.plan.mean_between / 2), [this] {
      act_later();
      SimulatedNode& node = stage_.any_node();
      if (!may_restart(node)) return;
      // An old program takes part in the founding.
      if (node.view().durably_applied == RoundNum()) return;
      if (makes_old_data()) return leave_old_data();
      has(new_, node.id()) && stage_.prng.chance(0.8) ? upgrade(node) : switch_program(node);
    });
  }

  static bool may_restart(const SimulatedNode& node) {
    return node.ready() && !node.paused() && !node.shuts_down() && node.stopped().ok();
  }

  // From now on, the old program is that of the previous release.
  void leave_old_data() {
    const auto may_stop = [](const auto& node) { return !node->up() || may_restart(*node); };
    if (stage_.spared != 0 || !std::ranges::all_of(stage_.nodes, may_stop)) return;
    // The data should have snapshots, sessions and changes of members.
    if (!stage_.prng.chance(0.3)) return;
    stage_.count(Fault::kUpgrade);
    stage_.world.trace(NodeId(0), "all nodes leave the program of the old data");
    old_format_ = kOldestLiveFormat;
    awaits_raise_ = true;
    new_ = stage_.prng.chance(0.5) ? ~NodeSet{0} : stage_.prng.next();
    for (const auto& node : stage_.nodes) {
      if (!node->up()) continue;
      stage_.kill(*node);
      FaultStage::start(*node);
    }
  }

  void crash_soon() {
    if (!stage_.prng.chance(0.7)) return;
    stage_.later(stage_.prng.between(Duration(1), std::chrono::milliseconds(10)), [this] {
      SimulatedNode& node = stage_.prng.chance(0.5) ? stage_.leader() : stage_.any_node();
      if (!may_restart(node) || has(stage_.spared, node.id())) return;
      stage_.plan.faults.has(Fault::kCrash) ? stage_.crash(node) : stage_.kill(node);
      FaultStage::start(node);
    });
  }

  void switch_program(SimulatedNode& node) {
    stage_.count(Fault::kUpgrade);
    new_ ^= set_of(node.id());
    stage_.world.trace(node.id(),
                       has(new_, node.id()) ? "gets the new program" : "gets the old program");
    stage_.kill(node);
    FaultStage::start(node);
  }

  static NodeSet members_of(const Cluster& cluster) {
    NodeSet members = 0;
    for (const Member& member : cluster.members) members |= set_of(member.id);
    return members;
  }

  void find_obstacles() {
    settled_at_attempt_ = stage_.world.checker.settled_to();
    obstacles_ = members_of(stage_.world.checker.newest_cluster());
    // A twin may answer in a member's place.
    if (stage_.plan.faults.has(Fault::kTwin)) obstacles_ &= ~ran_new_;
    for (const auto& node : stage_.nodes) {
      const bool is_old = node->ready() && node->view().supported.newest != newest_;
      if (node->up() && !is_old && !node->has_shown_defect()) obstacles_ &= ~set_of(node->id());
    }
  }

  void upgrade(SimulatedNode& node) {
    if (attempts_++ == 0) find_obstacles();
    stage_.world.trace(node.id(), "asked to upgrade");
    node.upgrades().upgrade([this](const absl::StatusOr<VersionReport>& result) {
      const std::optional<AppendError> error = append_error(result.status());
      if (!result.ok() && (!error || error->fate == Fate::kDidNotHappen)) --attempts_;
    });
    if (!stage_.prng.chance(0.3)) return;
    // A node may go back between its answer and the entry.
    stage_.later(stage_.prng.between(Duration(1), std::chrono::milliseconds(10)), [this] {
      SimulatedNode& other = stage_.any_node();
      if (other.ready() && has(new_, other.id())) switch_program(other);
    });
  }

  void report(NodeId node, const char* what) {
    stage_.world.checker.violation("I23", "node " + to_string(node) + what);
  }

  std::uint8_t old_format_ = kOldestFormat;
  Version newest_;
  StateVersion old_state_ = 0;
  std::vector<NodeSet> clusters_;  // The members of each that a node has known.
  NodeSet new_ = 0;                // These get the new program at their next start.
  NodeSet ran_new_ = 0;
  std::map<std::uint64_t, NodeSet> ready_in_survey_;  // By its nonce.
  bool awaits_raise_ = false;                         // Of old data.
  std::uint64_t attempts_ = 0;                        // Of upgrades that may take effect.
  // Since the first of these attempts, these nodes have been members without a break, and none has
  // run the new program with a state that had not failed.
  NodeSet obstacles_ = 0;
  RoundNum settled_at_attempt_;
  bool has_obeyed_ = false;  // A node has applied the operator's upgrade.
  std::map<std::pair<std::uint8_t, StateVersion>, RoundNum> rounds_;  // Of each upgrade.
};

}  // namespace

std::unique_ptr<FaultFamily> make_upgrade_faults(FaultStage& stage) {
  return std::make_unique<UpgradeFaults>(stage);
}

}  // namespace synod::simulation
