#include "protocol/members/founders_vote.hpp"

#include <algorithm>

#include <synod/detail/check.hpp>

#include "protocol/shared/list_of_nodes.hpp"

namespace synod::protocol {

namespace {

GenesisMap terms_of(GenesisMap map) {
  map.version = {};
  map.window_grows = false;
  for (GenesisMember& each : map.members) {
    each.member.address.clear();
    each.incarnation = Incarnation(0);
  }
  return map;
}

}  // namespace

std::vector<NodeId> voting_founders(const ReplicaOptions& options) {
  std::vector<NodeId> ids;
  ids.reserve(options.founders.members.size());
  for (const Member& member : options.founders.members) {
    if (member.roles.accept || !options.found_by_quorum) ids.push_back(member.id);
  }
  return ids;
}

bool are_enough_to_found(const std::vector<NodeId>& ids, const ReplicaOptions& options) {
  return options.found_by_quorum ? options.founders.has_quorums(ids)
                                 : ids.size() == options.founders.members.size();
}

bool same_terms(const GenesisMap& a, const GenesisMap& b) { return terms_of(a) == terms_of(b); }

bool FoundersVote::reasonable(const CoordNum& coord) const {
  const std::uint64_t base = std::max(counter_seen_, vote_.promised.counter);
  return coord.counter <= base || coord.counter - base <= shared_.options.limits.counter_jump_max;
}

void FoundersVote::write_anew() {
  if (vote_.promised != CoordNum()) shared_.outbox.record(vote_);
}

// --- The acceptor's side.

// Another founder bids. This node gives up its own bid, and gives the other time to finish.
bool FoundersVote::obey(NodeId from, const CoordNum& coord) {
  if (!reasonable(coord)) return false;
  if (coord < vote_.promised) {
    shared_.outbox.send(from, GenesisConflict{coord, vote_.promised});
    return false;
  }
  counter_seen_ = std::max(counter_seen_, coord.counter);
  campaign_.reset();
  not_before_ =
      shared_.now.after(turn_of_own() + shared_.pace.patience(shared_.options.campaign_timeout));
  return true;
}

void FoundersVote::on(NodeId from, const GenesisPrepare& prepare) {
  if (!obey(from, prepare.coord)) return;
  // The same bid asks again: its answer may have been lost. The promise is already recorded.
  if (prepare.coord != vote_.promised) {
    vote_.promised = prepare.coord;
    shared_.outbox.record(vote_);
  }
  shared_.outbox.send_after_records(
      from, GenesisPromise{prepare.coord, vote_.accepted_at, vote_.accepted});
}

std::string FoundersVote::on(NodeId from, const GenesisPropose& propose) {
  if (!obey(from, propose.coord)) return {};
  if (vote_.accepted_at == propose.coord) {
    if (*vote_.accepted != propose.map) {
      return "two founding maps were proposed with the number " + to_string(propose.coord);
    }
  } else {
    vote_ = {propose.coord, propose.coord, propose.map};
    shared_.outbox.record(vote_);
  }
  shared_.outbox.send_after_records(from, GenesisAcceptance{propose.coord});
  return {};
}

// --- The proposer's side.

Duration FoundersVote::turn_of_own() const {
  const auto before = std::ranges::count_if(voting_founders(shared_.options),
                                            [this](NodeId id) { return id < shared_.options.id; });
  return shared_.pace.patience(shared_.options.campaign_timeout) * before;
}

void FoundersVote::wait_for_turn() { not_before_ = shared_.now.after(turn_of_own()); }

void FoundersVote::campaign(const GenesisMap& terms) {
  SYNOD_CHECK(!campaign_.has_value(), "no second bid can begin");
  campaign_ = Campaign{};
  campaign_->coord = {std::max(vote_.promised.counter, counter_seen_) + 1, shared_.options.id,
                      shared_.options.incarnation};
  campaign_->terms = terms;
  // This node's own earlier acceptance counts as a report in phase 1.
  campaign_->bound_at = vote_.accepted_at;
  campaign_->map = vote_.accepted;
  vote_.promised = campaign_->coord;
  shared_.outbox.record(vote_);
  campaign_->own_sequence = shared_.outbox.sequence();
  ask();
}

// No other node hears of a number before this node has durably recorded that it used it.
void FoundersVote::ask() {
  std::vector<NodeId> to = voting_founders(shared_.options);
  std::erase_if(
      to, [this](NodeId id) { return id == shared_.options.id || campaign_->votes.contains(id); });
  if (campaign_->proposes) {
    shared_.outbox.send_after_records(std::move(to),
                                      GenesisPropose{campaign_->coord, *campaign_->map});
  } else {
    shared_.outbox.send_after_records(std::move(to),
                                      GenesisPrepare{campaign_->coord, campaign_->terms});
  }
  campaign_->ask_again_at =
      shared_.now.after(shared_.backed_off(shared_.options.retransmit_after, campaign_->attempts));
  ++campaign_->attempts;
}

void FoundersVote::on(NodeId from, const GenesisPromise& promise) {
  if (!campaign_.has_value() || campaign_->proposes || promise.coord != campaign_->coord) return;
  campaign_->votes.insert(from);
  if (promise.accepted.has_value() && promise.accepted_at > campaign_->bound_at) {
    campaign_->bound_at = promise.accepted_at;
    campaign_->map = promise.accepted;
  }
}

void FoundersVote::on(NodeId from, const GenesisAcceptance& acceptance) {
  if (!campaign_.has_value() || !campaign_->proposes) return;
  if (acceptance.coord == campaign_->coord) campaign_->votes.insert(from);
}

// One founder that promised more ends the bid; the next one goes above it.
void FoundersVote::on(NodeId /*from*/, const GenesisConflict& conflict) {
  if (!reasonable(conflict.promised)) return;
  counter_seen_ = std::max(counter_seen_, conflict.promised.counter);
  if (!campaign_.has_value() || conflict.coord != campaign_->coord) return;
  campaign_.reset();
  const Duration moment = shared_.prng.between(Duration(1), shared_.options.back_off);
  not_before_ = shared_.now.after(turn_of_own() + moment);
}

void FoundersVote::written(std::uint64_t sequence) {
  if (!campaign_.has_value() || campaign_->own_sequence == 0) return;
  if (sequence < campaign_->own_sequence) return;
  campaign_->own_sequence = 0;
  campaign_->votes.insert(shared_.options.id);
}

// The own vote is always among them, so the bidder has recorded each step before the next.
bool FoundersVote::has_enough_votes() const {
  return campaign_->own_sequence == 0 &&
         are_enough_to_found({campaign_->votes.begin(), campaign_->votes.end()}, shared_.options);
}

std::optional<GenesisMap> FoundersVote::advance(const GenesisMap& own) {
  if (!campaign_.has_value() || !has_enough_votes()) return std::nullopt;
  if (campaign_->proposes) {
    std::optional<GenesisMap> decided = std::move(campaign_->map);
    campaign_.reset();
    return decided;
  }
  if (!campaign_->map.has_value()) campaign_->map = own;
  campaign_->proposes = true;
  campaign_->votes.clear();
  campaign_->attempts = 0;
  vote_ = {campaign_->coord, campaign_->coord, campaign_->map};
  shared_.outbox.record(vote_);
  campaign_->own_sequence = shared_.outbox.sequence();
  ask();
  return std::nullopt;
}

std::string FoundersVote::detail() const {
  if (!campaign_.has_value()) return "another founder bids too: read the status of each founder";
  std::vector<NodeId> silent = voting_founders(shared_.options);
  std::erase_if(silent, [this](NodeId id) { return campaign_->votes.contains(id); });
  return "waiting for the vote of " + list_of_nodes(silent, ", ") +
         ". Check that they run, that their disks work, and that their programs support a common "
         "version";
}

void FoundersVote::tick() {
  if (campaign_.has_value() && shared_.now >= campaign_->ask_again_at) ask();
}

Timestamp FoundersVote::deadline() const {
  return campaign_.has_value() ? campaign_->ask_again_at : Timestamp::max();
}

}  // namespace synod::protocol
