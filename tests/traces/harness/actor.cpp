#include "traces/harness/actor.hpp"

#include <utility>

#include "support/snapshot_reads.hpp"

namespace synod::traces {

CandidateVote ScriptedVoter::vote_on_candidate(const Candidacy&) {
  return {.yea = opinion != Opinion::kAbstain};
}

ProposalVote ScriptedVoter::vote_on_proposal(const Proposal&) {
  return {.yea = opinion != Opinion::kNay};
}

namespace {

Incarnation first_incarnation(NodeId id) { return Incarnation(0xa0 + id.value()); }

template <class Element>
void move_to(std::vector<Element>& from, std::vector<Element>& to) {
  for (Element& each : from) to.push_back(std::move(each));
  from.clear();
}

}  // namespace

Actor::Actor(NodeId id, const Casting& casting, simulation::Checker& checker)
    : id_(id), casting_(casting), checker_(checker), incarnation_(first_incarnation(id)) {
  durable_.push_back(IdentityRecord{incarnation_});
  if (!casting_.founded) return;
  const GenesisMap map = genesis();
  if (map.incarnation_of(id_) == incarnation_) durable_.push_back(GenesisRecord{map});
  checker_.on_genesis(map);
}

// Each operator may spell the addresses in another way.
Cluster Actor::own_list() const {
  Cluster cluster = casting_.cluster;
  const std::size_t place = id_.value() - 1;
  if (place >= casting_.spelling.size()) return cluster;
  for (Member& member : cluster.members) {
    member.address = "host" + std::to_string(member.id.value()) + casting_.spelling[place];
  }
  return cluster;
}

GenesisMap Actor::genesis() const {
  GenesisMap map;
  for (const Member& member : casting_.cluster.members) {
    map.members.push_back({member, first_incarnation(member.id)});
  }
  map.policy = casting_.cluster.policy;
  map.origins_max = casting_.options.origins_max;
  return map;
}

ClusterId Actor::cluster() const {
  const ClusterId founded = replica_->view().cluster_id;
  return founded != ClusterId() ? founded : casting_.options.cluster;
}

void Actor::start(Timestamp now) {
  ++lives_;
  ReplicaOptions options = casting_.options;
  options.id = id_;
  options.incarnation = incarnation_;
  options.seed = id_.value() * 1000 + lives_;
  options.founders = own_list();
  // The operator of a founded cluster wrote down which it is.
  if (casting_.founded) options.founded = identity_of(options.cluster, genesis());
  if (casting_.cluster.find(id_) == nullptr) {
    for (const Member& member : casting_.cluster.members) options.peers.push_back(member.id);
    options.founders = {};
  }
  state_ = std::make_unique<ScriptedState>(id_, casting_.window, checker_);
  checker_.on_started(id_);
  if (!std::exchange(put_back_, false)) checker_.on_loaded(id_, incarnation_, durable_);
  replica_ = std::make_unique<protocol::Replica>(
      options, *state_, voter_,
      protocol::Recovered{durable_, load_snapshot(snapshots_.newest(), *state_)}, now);
}

void Actor::crash() {
  replica_.reset();
  pending_.clear();
  released_.clear();
  lazy_.clear();
  part_.reset();
  delays_saving_ = false;
}

void Actor::wipe() {
  if (up()) crash();
  durable_.clear();
  snapshots_ = {};
  checkpoint_ = {};
  incarnation_ = Incarnation(incarnation_.value() + 0x100);
  durable_.push_back(IdentityRecord{incarnation_});
}

std::string Actor::put_back(Return how) {
  if (up()) crash();
  Loaded loaded = backup_->load(how);
  const SnapshotPtr snapshot = backup_->snapshot();
  // Volumes are exchanged, so that the other one can come back, too.
  if (how == Return::kVolume) back_up();
  if (loaded.memory == MemoryKind::kIntact) {
    durable_ = std::move(loaded.records);
    snapshots_ = {};
    if (loaded.snapshot.has_value()) snapshots_.save(as_part(snapshot));
    incarnation_ = std::get<IdentityRecord>(durable_.front()).incarnation;
    put_back_ = true;
    return "intact";
  }
  wipe();
  durable_.emplace_back(ReplacementRecord{});
  for (Record& record : loaded.records) durable_.push_back(std::move(record));
  return "a copy";
}

void Actor::take(std::vector<Outgoing>& messages, std::vector<Event>& events) {
  protocol::Output output;
  replica_->take_output(output);
  move_to(released_, messages);
  move_to(output.messages, messages);
  move_to(output.lazy_records, lazy_);
  move_to(output.events, events);
  move_to(output.snapshot_reads, reads_);
  snapshots_.hold(output.held_snapshot ? std::set{*output.held_snapshot} : std::set<RoundNum>());
  if (output.snapshot_part.has_value()) part_ = output.snapshot_part;
  last_sequence_ = output.sequence;
  // A disk that is fast takes the lazy ones at once as well.
  const bool writes = !output.records.empty() || (!slow_ && !lazy_.empty());
  if (!writes && pending_.empty()) {
    move_to(output.after_records, messages);
    return;
  }
  if (!writes && output.after_records.empty()) return;
  // What comes before a checkpoint is no part of it.
  if (output.checkpoint && !lazy_.empty()) {
    pending_.emplace_back();
    move_to(lazy_, pending_.back().records);
  }
  Batch batch;
  if (writes) move_to(lazy_, batch.records);
  move_to(output.records, batch.records);
  batch.after = std::move(output.after_records);
  batch.sequence = output.sequence;
  if (output.checkpoint) batch.checkpoint = output.checkpoint_round;
  for (const Record& record : batch.records) {
    if (slow_ && !batch.checkpoint.has_value()) tell(record, false);
  }
  pending_.push_back(std::move(batch));
}

void Actor::save(Timestamp now) {
  const SnapshotPart part = *std::exchange(part_, std::nullopt);
  delays_saving_ = false;
  snapshots_.save(part);
  if (part.is_last) {
    checkpoint_.save(part.round, durable_);
    checker_.on_checkpoint(id_, incarnation_, part.round);
  }
  step(now, protocol::PartSaved{});
}

bool Actor::work_on_snapshots(Timestamp now) {
  const bool saves = part_.has_value() && !slow_ && !delays_saving_;
  const std::vector<protocol::SnapshotRead> reads = std::exchange(reads_, {});
  for (const protocol::SnapshotRead& read : reads) step(now, testing::answered(read, snapshots_));
  if (saves) save(now);
  return saves || !reads.empty();
}

SnapshotPtr Actor::last_snapshot() const {
  MemorySnapshots all = snapshots_;
  if (part_.has_value()) all.save(*part_);
  return all.newest();
}

// Votes are shown twice: while they wait, and once they are durable.
void Actor::tell(const Record& record, bool durable) const {
  if (!tell_) return;
  simulation::Moment moment = simulation::moment_of(record);
  if (!durable && moment.happening == simulation::Happening::kDurable) return;
  if (!durable) moment.happening = simulation::Happening::kWriting;
  moment.node = id_;
  tell_(std::move(moment));
}

bool Actor::write(Timestamp now, std::vector<std::string>& lines) {
  if (pending_.empty() && lazy_.empty()) return false;
  if (pending_.empty()) {
    pending_.push_back({.sequence = last_sequence_});
    move_to(lazy_, pending_.front().records);
  }
  Batch batch = std::move(pending_.front());
  pending_.pop_front();
  if (batch.checkpoint.has_value()) checkpoint_.begin(*batch.checkpoint, durable_);
  for (Record& record : batch.records) {
    lines.push_back(describe(record));
    if (!batch.checkpoint.has_value()) tell(record, true);
    checker_.on_durable(id_, incarnation_, record, batch.checkpoint.has_value());
    durable_.push_back(std::move(record));
  }
  move_to(batch.after, released_);
  step(now, protocol::Written{batch.sequence});
  return true;
}

}  // namespace synod::traces
