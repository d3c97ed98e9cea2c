#include "protocol/members/founding.hpp"

#include <algorithm>

#include <synod/probe.hpp>

#include "base/add_once.hpp"

#include "protocol/shared/electorates.hpp"
#include "protocol/values/lineage.hpp"

namespace synod::protocol {

namespace {

// For a person: "node 1 (10.0.0.1:7101), node 2 (10.0.0.2:7101)".
std::string listed(const std::vector<Member>& members) {
  std::string text;
  for (const Member& member : members) {
    text += (text.empty() ? "node " : ", node ") + to_string(member.id);
    if (!member.address.empty()) text += " (" + member.address + ")";
  }
  return text;
}

}  // namespace

Founding::Founding(Shared& shared)
    : shared_(shared), vote_(shared), search_(shared), command_(shared) {
  founders_.reserve(shared_.options.founders.members.size());
  for (const Member& member : shared_.options.founders.members) {
    const bool self = member.id == shared_.options.id;
    founders_.push_back({member, self ? shared_.options.incarnation : Incarnation(0)});
  }
  std::sort(founders_.begin(), founders_.end(),
            [](const Founder& a, const Founder& b) { return a.member.id < b.member.id; });
}

Founding::Founder* Founding::find(NodeId id) {
  const auto found = std::find_if(founders_.begin(), founders_.end(),
                                  [id](const Founder& each) { return each.member.id == id; });
  return found != founders_.end() ? &*found : nullptr;
}

// Founders may be members of a cluster that exists, and have lost their directories. They give its
// other members time to call.
bool Founding::may_vote() const { return may_found() && shared_.now >= listens_until_; }

bool Founding::may_found() const {
  return !map_.has_value() && !is_replacement_ && shared_.options.cluster_id == ClusterId() &&
         !search_.forbids_to_found() && votes_on_the_map(shared_.options.id);
}

bool Founding::votes_on_the_map(NodeId id) const {
  return std::ranges::contains(voting_founders(shared_.options), id);
}

bool Founding::names_enough(const GenesisMap& map) const {
  std::vector<NodeId> named;
  for (const GenesisMember& each : map.members) {
    if (each.incarnation != Incarnation(0)) named.push_back(each.member.id);
  }
  return are_enough_to_found(named, shared_.options);
}

// A quorum needs no founder with other terms. But one that founds nothing may know of a cluster.
bool Founding::may_bid() const {
  const auto objects = [this](const Founder& founder) {
    return shared_.options.found_by_quorum ? shared_.now < founder.objects_until : founder.differs;
  };
  if (needs_command() && !command_.is_in_force()) return false;
  return may_vote() && (founders_.size() > 1 || shared_.options.found_alone) &&
         std::ranges::none_of(founders_, objects) && names_enough(gathered());
}

GenesisMap Founding::gathered() const {
  GenesisMap map;
  map.policy = shared_.options.founders.policy;
  map.origins_max = shared_.options.origins_max;
  map.version = lowered_to_.value_or(shared_.versions.newest);
  for (const Founder& founder : founders_) {
    map.members.push_back({founder.member, founder.differs ? Incarnation(0) : founder.incarnation});
  }
  return map;
}

GenesisMap Founding::proposal() const {
  GenesisMap map = gathered();
  map.window_grows = shared_.options.window_grows;
  return map;
}

GenesisMap Founding::terms() const {
  GenesisMap map = gathered();
  for (GenesisMember& each : map.members) each.incarnation = Incarnation(0);
  return map;
}

std::vector<NodeId> Founding::others() const {
  std::vector<NodeId> others;
  for (const Founder& founder : founders_) add_once(others, founder.member.id);
  for (const NodeId peer : shared_.options.peers) add_once(others, peer);
  for (const NodeId caller : callers_) add_once(others, caller);
  return shared_.without_self(std::move(others));
}

std::string Founding::contradiction() const {
  const ClusterId wanted = shared_.options.cluster_id;
  if (map_.has_value() && wanted != ClusterId()) {
    const ClusterId found = identity_of(shared_.options.cluster, *map_);
    if (found == wanted) return {};
    if (const auto& advice = shared_.options.advice) return advice->other_history;
    return "this node's directory belongs to cluster " + to_string(found) +
           ", but the node was started with cluster id " + to_string(wanted) +
           ": correct the cluster id, or start the node with its directory for cluster " +
           to_string(wanted) +
           ". After a recovery, use only the new id, and never an old directory";
  }
  const std::optional<GenesisMap>& voted = vote_.vote().accepted;
  if (map_.has_value() || !voted.has_value() || same_terms(*voted, gathered())) return {};
  return "this node has voted to found a cluster, but its members, roles, weights, policy or "
         "origins_max have changed since: start the node with the earlier options, and change the "
         "members after the founding (docs/how-to/members.md)";
}

void Founding::start() {
  if (Founder* const self = find(shared_.options.id))
    self->incarnation = shared_.options.incarnation;
  ask_at_ = shared_.now;
  listens_until_ = shared_.now.after(shared_.options.founding_delay);
  // 1. All founders accept a map, and one reports its identity. 2. They stop before any has
  // recorded the map as complete. 3. They start with that identity, so none may vote again.
  // If a quorum founds, this node's map may have lost against one that differs only in its version,
  // which the identity omits.
  const std::optional<GenesisMap>& accepted = vote_.vote().accepted;
  if (!map_.has_value() && accepted.has_value() && !shared_.options.found_by_quorum &&
      identity_of(shared_.options.cluster, *accepted) == shared_.options.cluster_id) {
    adopt(*accepted);
  }
  consider();
  tick();
}

// Takes the next step: to wait for this node's turn, to bid, or to complete the map.
void Founding::consider() {
  if (!may_bid()) return;
  if (std::optional<GenesisMap> decided = vote_.advance(proposal())) {
    has_won_ = true;
    complete_founding(*std::move(decided));
    return tell(others(), false);
  }
  const bool is_commanded = command_.is_in_force();
  if (!std::exchange(ready_, true) && !is_commanded) vote_.wait_for_turn();
  const GenesisMap offer = is_commanded ? gathered() : terms();
  // A memory that the bid does not name would not answer.
  if (!vote_.campaigns_with(offer)) vote_.stop();
  if (vote_.campaigns() || shared_.now < vote_.may_campaign_at()) return;
  was_commanded_ = is_commanded;
  vote_.campaign(offer);
}

void Founding::complete_founding(GenesisMap map) {
  const ClusterId cluster = identity_of(shared_.options.cluster, map);
  // A node that needs a command has voted only on one, perhaps before a restart.
  const bool has_voted = vote_.vote().promised != CoordNum();
  const bool is_commanded = command_.is_open() || was_commanded_ || (needs_command() && has_voted);
  complete(std::move(map));
  if (is_commanded) return command_.succeed(cluster);
  shared_.outbox.event(Warning{
      "the new cluster " + to_string(cluster) +
      " was founded, and this node knows of no command to do so. If the nodes had a cluster "
      "before, stop them and check their volumes. `--found on-command` prevents such a founding"});
}

void Founding::on(const FoundCluster& command) {
  if (command.may_be_alone) shared_.options.found_alone = true;
  if (command_.is_about_to_succeed()) return;
  if (std::string why = refusal(); !why.empty()) return command_.fail(std::move(why));
  command_.begin(std::max(shared_.now, listens_until_).after(shared_.options.append_timeout));
  ask_at_ = shared_.now;
  attempts_ = 0;
}

// A bid ends with its command.
void Founding::watch_command() {
  if (!command_.is_open()) return;
  std::string why = refusal();
  if (why.empty() && command_.is_in_force()) return;
  const std::string unfinished = vote_.detail();
  vote_.stop();
  if (!why.empty()) return command_.fail(std::move(why));
  why = obstacle();
  if (why.empty()) why = unfinished;
  command_.fail("the command has expired, so repeat it when this is resolved: " + why, true);
}

// The map is replicated state, and the same on every node, with the addresses that the founders
// decided. Those in this node's own list may be newer, but belong to this node alone.
void Founding::complete(GenesisMap map) {
  map_ = std::move(map);
  shared_.outbox.record(GenesisRecord{*map_});
  vote_.stop();
}

void Founding::adopt(const GenesisMap& map) {
  if (!map_.has_value()) complete(map);
}

void Founding::write_anew() {
  if (is_replacement_) shared_.outbox.record(ReplacementRecord{});
  if (map_.has_value()) {
    shared_.outbox.record(GenesisRecord{*map_});
  } else {
    vote_.write_anew();
  }
}

void Founding::written(std::uint64_t sequence) {
  vote_.written(sequence);
  command_.written(sequence);
  consider();
}

// --- Finding the other nodes.

void Founding::called_by(const Speaker& speaker) {
  const std::vector<NodeId> known = others();
  if (map_.has_value() || speaker.cluster == shared_.options.cluster ||
      std::find(known.begin(), known.end(), speaker.id) != known.end() ||
      callers_.size() >= shared_.options.limits.members_max) {
    return;
  }
  SYNOD_MARK("founding.is-called-by-a-member");
  callers_.push_back(speaker.id);
  ask_at_ = shared_.now;
}

void Founding::on(const Speaker& speaker, const GenesisNote& note) {
  if (note.map.has_value() && note.map->is_complete()) {
    hear_of_a_cluster(speaker, note);
  } else if (Founder* founder = voter(speaker)) {
    founder->differs = !note.map.has_value() || !same_terms(*note.map, terms());
    if (!founder->differs && names_versions()) allow_for(note.map->version);
    // A founder repeats its note several times in this while.
    const Duration lasts =
        note.map.has_value() ? Duration::zero() : 32 * shared_.options.retransmit_after;
    founder->objects_until = shared_.now.after(lasts);
    if (note.answer_wanted) tell({speaker.id}, false);
  }
  consider();
}

// A map is this node's own if the node voted for it, or if it names the node's incarnation. Any
// other map must pass the checks of ClusterSearch.
void Founding::hear_of_a_cluster(const Speaker& speaker, const GenesisNote& note) {
  if (identity_of(shared_.options.cluster, *note.map) != speaker.cluster) return;
  if (!search_.heard(speaker, note)) return;
  const std::optional<GenesisMap>& accepted = vote_.vote().accepted;
  const bool took_part =
      is_same_journal(note.map->incarnation_of(shared_.options.id), shared_.options.incarnation) ||
      (accepted.has_value() && identity_of(shared_.options.cluster, *accepted) == speaker.cluster);
  if (took_part) {
    SYNOD_MARK("founding.hears-that-it-is-complete");
    complete_founding(*note.map);
  } else if (const GenesisMap* found = search_.found()) {
    SYNOD_MARK("founding.finds-its-cluster");
    complete(*found);
  }
}

void Founding::tell(std::vector<NodeId> to, bool answer_wanted) {
  GenesisNote note;
  note.answer_wanted = answer_wanted;
  if (map_.has_value()) {
    note.map = map_;
  } else if (may_found()) {
    note.map = terms();
    note.map->version = names_versions() ? shared_.versions.newest : kUnnamedVersion;
  }
  shared_.outbox.send_after_records(std::move(to), std::move(note));
}

void Founding::tick() {
  watch_command();
  if (map_.has_value()) return;
  vote_.tick();
  consider();
  if (shared_.now < ask_at_ || map_.has_value()) return;
  if (attempts_ > 0) SYNOD_MARK("founding.asks-again");
  tell(others(), true);
  const int sooner = SYNOD_BUGGIFY("founding.asks-early") ? 20 : 1;
  ask_at_ =
      shared_.now.after(shared_.backed_off(shared_.options.retransmit_after / sooner, attempts_));
  ++attempts_;
}

Timestamp Founding::deadline() const {
  if (map_.has_value()) return Timestamp::max();
  const bool waits = may_bid() && !vote_.campaigns();
  return std::min({ask_at_, vote_.deadline(), command_.deadline(),
                   waits ? vote_.may_campaign_at() : Timestamp::max(),
                   listens_until_ > shared_.now ? listens_until_ : Timestamp::max()});
}

// --- The vote.

// Two lists with one address in common would otherwise found one cluster of both.
Founding::Founder* Founding::voter(const Speaker& speaker) {
  Founder* const founder =
      may_found() && speaker.reached && votes_on_the_map(speaker.id) ? find(speaker.id) : nullptr;
  if (founder == nullptr) return nullptr;
  founder->incarnation = speaker.incarnation;
  founder->differs = speaker.cluster != shared_.options.cluster;
  return founder->differs ? nullptr : founder;
}

bool Founding::takes_bid(const Speaker& speaker, const CoordNum& coord, const GenesisMap& map) {
  if (coord.proposer != speaker.id || coord.incarnation != speaker.incarnation) return false;
  Founder* const founder = voter(speaker);
  if (founder == nullptr) return false;
  founder->differs = !same_terms(map, terms());
  // So the bid of the founder with the oldest program wins.
  if (!shared_.versions.contains(map.version)) return false;
  if (!founder->differs) lower_own_bid(map.version);
  return !founder->differs && may_vote();  // The founder asks again.
}

// An older program ignores the bids of newer ones. If two of these went on outbidding each other,
// its own number would always be too low.
void Founding::lower_own_bid(Version heard) {
  const Version own = lowered_to_.value_or(shared_.versions.newest);
  if (heard.includes(own)) return;
  lowered_to_ = {std::min(own.format, heard.format), std::min(own.state, heard.state)};
  vote_.stop();
}

// The picked founder gets the command whatever its program, so no older one ever bids.
bool Founding::names_versions() const {
  return shared_.options.has_picked_founder && needs_command();
}

void Founding::allow_for(Version named) {
  if (named == kUnnamedVersion) named = {kOldestLiveFormat, shared_.versions.newest.state};
  if (named.includes(shared_.versions.oldest)) lower_own_bid(named);
}

void Founding::on(const Speaker& speaker, const GenesisPrepare& prepare) {
  if (!takes_bid(speaker, prepare.coord, prepare.terms)) return;
  const bool is_commanded = prepare.terms.incarnation_of(speaker.id) != Incarnation(0);
  if (needs_command()) {
    if (!is_commanded) bids_by_itself_ = speaker.id;
    if (prepare.terms.incarnation_of(shared_.options.id) != shared_.options.incarnation) return;
  }
  if (prepare.coord >= vote_.vote().promised) was_commanded_ = is_commanded;
  vote_.on(speaker.id, prepare);
}

void Founding::on(const Speaker& speaker, const GenesisPropose& propose) {
  if (!names_enough(propose.map)) return;
  // Only its GenesisPrepare shows that a bid is on command.
  if (needs_command() && propose.coord > vote_.vote().promised) return;
  if (takes_bid(speaker, propose.coord, propose.map)) violation_ = vote_.on(speaker.id, propose);
}

// --- For a person.

std::string Founding::refusal() const {
  if (map_.has_value()) {
    return "this node already belongs to cluster " +
           to_string(identity_of(shared_.options.cluster, *map_));
  }
  if (std::string clusters = search_.detail(is_replacement_); !clusters.empty()) return clusters;
  if (!votes_on_the_map(shared_.options.id)) {
    return "this node is no founder, or does not vote on the founding: give the command to another "
           "node";
  }
  const bool is_alone_by_mistake = founders_.size() == 1 && !shared_.options.found_alone;
  return !may_found() || is_alone_by_mistake ? detail() : "";
}

std::string Founding::wait_for_command() const {
  std::string text =
      "this node has no cluster, and founds one only on command. If its cluster exists, check its "
      "volume and the other nodes. To found a new cluster, run `synod found` at one founder";
  if (vote_.vote().promised != CoordNum()) {
    text += ". A founding has begun: if it does not finish, repeat the command";
  }
  if (bids_by_itself_ != NodeId()) {
    text += ". Node " + to_string(bids_by_itself_) +
            " has tried to found one by itself: start it with `--found on-command`";
  }
  const std::string missing = obstacle();
  return missing.empty() ? text : text + ". Besides, " + missing;
}

std::string Founding::detail() const {
  if (std::string clusters = search_.detail(is_replacement_);
      !map_.has_value() && !clusters.empty())
    return clusters;
  if (is_replacement_) {
    return "this node does not vote, because its journal was damaged or was a copy. The other "
           "nodes admit it again if they can form a quorum: make sure that they run with their own "
           "directories. If all journals are copies, stop all nodes, run `synod-journal adopt DIR` "
           "for each, and follow what it prints. A cluster of one node cannot continue without its "
           "journal. Only if no entry was ever appended to this cluster, move this node's files to "
           "another directory and start it again, so that it can take part in the founding";
  }
  if (map_.has_value()) return {};
  if (shared_.options.cluster_id != ClusterId()) {
    return "waiting for a member of cluster " + to_string(shared_.options.cluster_id) +
           ", because this node's directory is empty: if it should not be, check its volume";
  }
  if (others().empty() && founders_.empty()) {
    return "this node knows no other node to ask: start it with `members` or `peers`";
  }
  if (founders_.empty()) return "waiting for a member of the cluster to answer";
  if (!votes_on_the_map(shared_.options.id)) {
    return "waiting for a quorum of the acceptors: start them, or correct their addresses";
  }
  const bool could_found = founders_.size() > 1 || shared_.options.found_alone;
  if (could_found && needs_command() && !command_.is_open()) return wait_for_command();
  if (founders_.size() == 1) {
    return shared_.options.found_alone
               ? "founding a cluster of one node, unless another node answers that it belongs to "
                 "one"
               : "this node is the only founder in its list. If it belongs to a cluster, start it "
                 "with all members of that cluster. Only to found a new cluster of one node, run "
                 "`synod found alone`";
  }
  if (std::string missing = obstacle(); !missing.empty()) return missing;
  return "all founders have answered this node. The founding takes a few seconds. If it takes "
         "longer, two founders cannot connect to each other: read the status of each, and "
         "correct their addresses. Also check that their programs support a common version";
}

std::string Founding::obstacle() const {
  std::vector<Member> silent;
  std::vector<Member> differing;
  for (const Founder& founder : founders_) {
    if (!votes_on_the_map(founder.member.id)) continue;
    if (founder.incarnation == Incarnation(0)) silent.push_back(founder.member);
    if (founder.differs) differing.push_back(founder.member);
  }
  if (!differing.empty()) {
    return "these nodes have other options than this one, or do not take part in the founding: " +
           listed(differing) +
           ". Start all founders with the same cluster name, members, roles, weights, policy and "
           "origins_max. If these are the same, the status of the nodes named here gives the "
           "reason";
  }
  if (silent.empty()) return {};
  return "waiting to hear from " + listed(silent) +
         (shared_.options.found_by_quorum ? ": a quorum of the acceptors" : ": all founders") +
         " must take part in the founding. Start them, or correct their addresses. If this cluster "
         "exists already, this node's data is missing: stop the node and check its volume";
}

}  // namespace synod::protocol
