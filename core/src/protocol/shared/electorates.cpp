#include "protocol/shared/electorates.hpp"

#include <algorithm>
#include <iterator>

#include <synod/probe.hpp>

#include "base/add_once.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {

namespace {
constexpr std::size_t kMembersMax = 64;  // The bits of an AcceptorSet.

// Returns 0 if the change does not admit `node`.
Incarnation admitted_by(const MembersChange& change, NodeId node) {
  const auto admitted = std::ranges::find(change.admitted, node, &MembersChange::Admission::node);
  return admitted != change.admitted.end() ? admitted->incarnation : Incarnation(0);
}
}  // namespace

bool MembershipContent::is_sound(RoundNum round) const {
  if (known_to < round || known_to.above(round) > Electorates::kWindowMax) return false;
  if (clusters.empty()) return known_to == round;
  RoundNum from = round.next();
  if (clusters.front().from != from) return false;
  for (const ClusterChange& change : clusters) {
    if (change.from < from || change.from > known_to) return false;
    if (!refusal(change.cluster, kMembersMax).empty()) return false;
    from = change.from.next();
  }
  return true;
}

void Electorates::found(const GenesisMap& genesis) {
  restart(RoundNum(0),
          {.genesis = genesis, .changes = {}, .known_to = {}, .clusters = {}, .wishes = 0});
}

void Electorates::restart(RoundNum round, const MembershipContent& content) {
  std::shared_ptr<const Cluster> before = newest_cluster();
  genesis_ = content.genesis;
  genesis_cluster_ = std::make_shared<const Cluster>(genesis_->cluster());
  first_cluster_ = genesis_cluster_;
  if (const auto& survivor = genesis_->survivor) {
    const Member alone{.id = survivor->member.id, .address = survivor->member.address};
    first_cluster_ = std::make_shared<const Cluster>(Cluster{{alone}, {}});
  }
  changes_ = content.changes;
  epochs_.clear();
  is_first_epoch_applied_ = false;
  wanted_.reset();
  refusal_.clear();
  wishes_ = content.wishes;
  restarted_ = true;
  ++version_;
  known_to_ = round;
  for (std::size_t i = 0; i < content.clusters.size(); ++i) {
    const bool is_last = i + 1 == content.clusters.size();
    const RoundNum last = is_last ? content.known_to : content.clusters[i + 1].from.previous();
    const auto cluster = std::make_shared<const Cluster>(content.clusters[i].cluster);
    while (known_to_ < last) add(known_to_.next(), cluster);
  }
  // A node that knew no cluster reports only changes since the founding.
  if (before == nullptr) before = first_cluster_;
  for (const ClusterChange& change : content.clusters) {
    if (change.cluster == *before) continue;
    before = std::make_shared<const Cluster>(change.cluster);
    news_.push_back({change.from, before});
  }
}

MembershipContent Electorates::content(RoundNum round) const {
  MembershipContent content{*genesis_, changes_, known_to_, {}, wishes_};
  for (const Epoch& epoch : epochs_) {
    const Cluster& cluster = *epoch.electorate->cluster();
    const RoundNum from = std::max(epoch.from, round.next());
    // Leave out epochs that end at the snapshot, or that change only incarnations.
    if (!content.clusters.empty() && content.clusters.back().from == from)
      content.clusters.pop_back();
    if (!content.clusters.empty() && content.clusters.back().cluster == cluster) continue;
    if (from <= known_to_) content.clusters.push_back({from, cluster});
  }
  return content;
}

const std::shared_ptr<const Cluster>& Electorates::newest_cluster() const {
  return epochs_.empty() ? first_cluster_ : epochs_.back().electorate->cluster();
}

// A change waits for a window of no-ops. A window that grows keeps them about as few as the entries
// since the last change, and doubles in each round trip under load.
RoundNum Electorates::window_end(RoundNum applied, std::uint64_t concurrency) const {
  if (!genesis_->window_grows) return applied.plus(concurrency);
  const RoundNum since = changes_.empty() ? RoundNum(0) : changes_.back().from;
  return applied.plus(std::min(concurrency, kFirstWindow + applied.above(since)));
}

// A state may keep one object and change it in place, so values are compared, and copied.
void Electorates::extend(RoundNum known_to, const std::shared_ptr<const Cluster>& wanted) {
  if (!genesis_.has_value()) return;
  // Changes are ordered by round, and only a change begins an epoch.
  const bool stays = !epochs_.empty() && (changes_.empty() || changes_.back().from <= known_to_);
  if (stays) known_to_ = std::max(known_to_, known_to);
  while (known_to_ < known_to) add(known_to_.next(), newest_cluster());
  const Cluster& cluster = wanted != nullptr ? *wanted : *genesis_cluster_;
  const bool was_counted = std::exchange(restarted_, false);
  const bool takes_part = &cluster == newest_cluster().get() || cluster == *newest_cluster();
  if (takes_part ? !wanted_.has_value() : wanted_.has_value() && *wanted_ == cluster) return;
  if (!was_counted) ++wishes_;
  set_wanted(cluster, takes_part);
}

[[gnu::noinline]] void Electorates::set_wanted(const Cluster& cluster, bool takes_part) {
  wanted_ = takes_part ? std::nullopt : std::optional(cluster);
  refusal_ = takes_part ? std::string() : synod::refusal(cluster, kMembersMax);
}

const Cluster* Electorates::wanted() const {
  return wanted_.has_value() && refusal_.empty() ? &*wanted_ : nullptr;
}

// A member that was never admitted cannot vote, but enlarges the quorums. With enough such members
// the cluster could choose no entry, not even their admission.
std::vector<NodeId> Electorates::missing() const {
  std::vector<NodeId> missing;
  if (wanted() == nullptr) return missing;
  for (const Member& member : wanted_->members) {
    const bool votes = (member.roles.accept || member.roles.propose) && !needs_no_memory(member);
    if (votes && last_chosen(member.id) == Incarnation(0)) missing.push_back(member.id);
  }
  return missing;
}

bool Electorates::is_survivor(NodeId node, Incarnation incarnation) const {
  if (!genesis_.has_value() || !genesis_->survivor.has_value()) return false;
  const GenesisMember& survivor = *genesis_->survivor;
  return survivor.member.id == node && is_same_journal(survivor.incarnation, incarnation);
}

bool Electorates::awaits_members(RoundNum round) const {
  if (!genesis_.has_value() || !genesis_->survivor.has_value()) return false;
  const NodeId survivor = genesis_->survivor->member.id;
  const auto has_joined = [&](const IncarnationChange& change) {
    return change.node != survivor && change.from <= round;
  };
  if (std::ranges::any_of(changes_, has_joined)) return false;
  const Cluster& goal = wanted() != nullptr ? *wanted_ : *newest_cluster();
  return std::ranges::any_of(goal.members, [survivor](const Member& member) {
    return member.id != survivor && member.roles.accept;
  });
}

bool Electorates::has_member(NodeId node) const {
  return genesis_.has_value() && newest_cluster()->find(node) != nullptr;
}

bool Electorates::welcomes(NodeId node) const {
  return !genesis_.has_value() || has_member(node) ||
         (wanted() != nullptr && wanted_->find(node) != nullptr);
}

Electorate Electorates::electorate_after(const MembersChange& change) const {
  return Electorate(std::make_shared<const Cluster>(change.cluster), [&](NodeId id) {
    const Incarnation admitted = admitted_by(change, id);
    return admitted != Incarnation(0) ? admitted : last_chosen(id);
  });
}

// The state may have changed its mind since this was proposed, or another node's proposal came
// first.
bool Electorates::change(const MembersChange& change, RoundNum chosen_in) {
  if (wanted() == nullptr || change.cluster != *wanted_) return false;
  if (change.wish != wishes_) return false;
  const std::vector<NodeId> missing = this->missing();
  const auto is_left_out = [&](NodeId node) { return admitted_by(change, node) == Incarnation(0); };
  if (std::ranges::any_of(missing, is_left_out)) return false;
  // A leader may have proposed in any round up to known_to_, so their quorums must not change.
  const RoundNum from = known_to_.next();
  for (const NodeId node : missing) set_memory({node, from, admitted_by(change, node)}, chosen_in);
  // A node that is no member may lose its memory. If the state wants it again, it is admitted
  // again.
  const auto leave = [&](NodeId node) {
    const bool leaves = change.cluster.find(node) == nullptr;
    if (leaves) set_memory({node, from, Incarnation(0)}, chosen_in);
  };
  const std::shared_ptr<const Cluster> before = newest_cluster();
  for (const Member& member : before->members) leave(member.id);
  const auto next = std::make_shared<const Cluster>(change.cluster);
  add(from, next);
  news_.push_back({from, next});
  wanted_.reset();
  ++wishes_;
  return true;
}

// Of a node's earlier incarnations, keeps only the one in force and the pending ones.
void Electorates::set_memory(const IncarnationChange& change, RoundNum chosen_in) {
  const auto is_replaced = [&](const IncarnationChange& old) {
    return old.node == change.node &&
           std::ranges::any_of(changes_, [&](const IncarnationChange& other) {
             return other.node == old.node && other.from > old.from && other.from <= chosen_in;
           });
  };
  std::vector<IncarnationChange> kept;
  std::ranges::remove_copy_if(changes_, std::back_inserter(kept), is_replaced);
  changes_ = std::move(kept);
  changes_.push_back(change);
  memory_news_.push_back(change);
}

bool Electorates::needs_no_memory(NodeId node) const {
  return has_member(node) && needs_no_memory(*newest_cluster()->find(node));
}

bool Electorates::needs_no_memory(const Member& member) const {
  return !member.roles.accept && genesis_->needs_no_memory(member.id);
}

bool Electorates::was_dismissed(NodeId node) const {
  const IncarnationChange* const last = change_in_force(node, RoundNum::max());
  return last != nullptr && last->incarnation == Incarnation(0);
}

// The last change of a node that is no member is the one by which it left.
bool Electorates::is_outside_from(NodeId node, RoundNum round) const {
  if (has_member(node)) return false;
  const IncarnationChange* const left = change_in_force(node, RoundNum::max());
  return left == nullptr || left->from <= round;
}

RoundNum Electorates::last_round_for(NodeId node, std::span<const NodeId> peers) const {
  if (welcomes(node)) return RoundNum::max();
  if (const auto* const left = change_in_force(node, RoundNum::max())) return left->from.previous();
  return std::ranges::contains(peers, node) ? RoundNum::max() : RoundNum(0);
}

[[gnu::noinline]] void Electorates::add(RoundNum round,
                                        const std::shared_ptr<const Cluster>& cluster) {
  const std::shared_ptr<const Cluster>& before = newest_cluster();
  const bool is_same = cluster == before || *cluster == *before;
  known_to_ = round;
  if (is_same && !epochs_.empty() && !changes_at(round)) return;
  const std::shared_ptr<const Cluster> own = is_same ? before : cluster;
  const auto incarnation_of = [&](NodeId id) { return incarnation_at(id, round); };
  ++version_;
  epochs_.push_back({round, std::make_shared<const Electorate>(own, incarnation_of, round)});
}

std::vector<NodeId> Electorates::acceptors_from(RoundNum round) const {
  if (epochs_.size() == 1) return epochs_.front().electorate->acceptors();
  std::vector<NodeId> acceptors;
  for (std::size_t i = 0; i < epochs_.size(); ++i) {
    const Epoch& epoch = epochs_[i];
    if (i + 1 < epochs_.size() && epochs_[i + 1].from <= round) continue;
    for (const NodeId id : epoch.electorate->acceptors()) {
      add_once(acceptors, id);
    }
  }
  return acceptors;
}

std::vector<NodeId> Electorates::members_known() const { return members_of(epochs_); }

std::vector<NodeId> Electorates::members_left() const {
  return members_of(std::span(epochs_).subspan(is_first_epoch_applied_ ? 1 : 0));
}

std::vector<NodeId> Electorates::members_and_wanted() const {
  std::vector<NodeId> members = members_left();
  if (const Cluster* const cluster = wanted()) {
    for (const Member& member : cluster->members) add_once(members, member.id);
  }
  std::ranges::sort(members);
  return members;
}

std::vector<NodeId> Electorates::members_of(std::span<const Epoch> epochs) {
  if (epochs.size() == 1) return epochs.front().electorate->members();
  std::vector<NodeId> members;
  for (const Epoch& epoch : epochs) {
    for (const NodeId id : epoch.electorate->members()) {
      add_once(members, id);
    }
  }
  return members;
}

std::vector<RoundNum> Electorates::starts_above(RoundNum round) const {
  std::vector<RoundNum> starts;
  for (const Epoch& epoch : epochs_) {
    if (epoch.from > round) starts.push_back(epoch.from);
  }
  return starts;
}

Incarnation Electorates::last_chosen(NodeId node) const {
  return genesis_.has_value() ? incarnation_at(node, RoundNum::max()) : Incarnation(0);
}

const IncarnationChange* Electorates::change_in_force(NodeId node, RoundNum round) const {
  for (auto change = changes_.rbegin(); change != changes_.rend(); ++change) {
    if (change->node == node && change->from <= round) return &*change;
  }
  return nullptr;
}

Incarnation Electorates::incarnation_at(NodeId node, RoundNum round) const {
  const IncarnationChange* const change = change_in_force(node, round);
  return change != nullptr ? change->incarnation : genesis_->incarnation_of(node);
}

// Later changes do not matter to the rounds before them: this memory may be needed there.
std::optional<RoundNum> Electorates::counts_from(NodeId node, Incarnation incarnation,
                                                 RoundNum next) const {
  if (!genesis_.has_value() || incarnation == Incarnation(0)) return std::nullopt;
  const bool now = incarnation_at(node, next) == incarnation;
  if (!now && last_chosen(node) != incarnation) return std::nullopt;
  const IncarnationChange* const change = change_in_force(node, now ? next : RoundNum::max());
  return change != nullptr ? change->from : RoundNum(1);
}

RoundNum Electorates::last_change() const {
  RoundNum last = epochs_.empty() ? RoundNum(1) : epochs_.back().from;
  for (const IncarnationChange& change : changes_) last = std::max(last, change.from);
  return last;
}

// A restart asks this for each round of a window, and each former member has left changes behind.
bool Electorates::changes_at(RoundNum round) const {
  return std::ranges::binary_search(changes_, round, {}, &IncarnationChange::from);
}

bool Electorates::readmit(const Readmit& readmit, RoundNum chosen_in) {
  if (readmit.incarnation == Incarnation(0)) return false;
  // The node may have left since this was proposed.
  if (!has_member(readmit.node)) return false;
  const bool is_expected = last_chosen(readmit.node) == readmit.expected;
  if (!is_expected) return false;
  SYNOD_MARK("membership.another-memory-counts");
  set_memory({readmit.node, known_to_.next(), readmit.incarnation}, chosen_in);
  return true;
}

void Electorates::forget_below(RoundNum applied) {
  while (epochs_.size() > 1 && epochs_[1].from <= applied) {
    epochs_.erase(epochs_.begin());
    ++version_;
  }
  const bool is_applied = epochs_.size() > 1 && epochs_[1].from == applied.next();
  if (std::exchange(is_first_epoch_applied_, is_applied) != is_applied) ++version_;
}

}  // namespace synod::protocol
