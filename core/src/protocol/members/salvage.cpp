#include "protocol/members/salvage.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <synod/prng.hpp>

#include "protocol/log/commit_mark.hpp"
#include "protocol/log/leap.hpp"
#include "protocol/log/learner.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::protocol {
namespace {

// The same state after `round`, with the members of the new cluster.
SnapshotPtr with_genesis(const Snapshot& snapshot, const GenesisMap& genesis, RoundNum round) {
  SnapshotHead head = *head_of(snapshot);
  head.begin_cluster(genesis, round);
  return with_head(snapshot, head);
}

// At random if the clock is behind, or two recoveries from one source would share their rounds.
RoundNum round_to_leap_to(RoundNum wanted, RoundNum last, Incarnation random) {
  constexpr std::uint64_t kFar = std::uint64_t{1} << 40;
  return wanted > last.next() ? wanted : last.plus(kFar + random.value() % kFar);
}

// If damage has taken the record of the founding, a founder's last vote stands in for it.
const GenesisMap* genesis_in(const Salvage::Memory& memory) {
  const GenesisMap* voted = nullptr;
  bool has_entries = false;
  for (const Record& record : memory.records) {
    if (const auto* const genesis = std::get_if<GenesisRecord>(&record)) return &genesis->map;
    const auto* const vote = std::get_if<GenesisVoteRecord>(&record);
    if (vote != nullptr && vote->accepted.has_value()) voted = &*vote->accepted;
    has_entries = has_entries || std::holds_alternative<AcceptedRecord>(record);
  }
  return has_entries && memory.snapshot == nullptr ? voted : nullptr;
}

std::optional<std::uint32_t> key_opened_by(const Entry& entry) {
  OriginChange change;
  if (entry.kind != EntryKind::kOrigin || !decode(entry.shared_content(), change))
    return std::nullopt;
  if (const auto* open = std::get_if<OpenOrigin>(&change)) return key_of_row(open->nonce, false);
  if (const auto* open = std::get_if<OpenOrdered>(&change)) return key_of_row(open->nonce, true);
  return std::nullopt;
}

void extend(std::vector<RoundRange>& ranges, RoundNum round) {
  if (ranges.empty() || ranges.back().last.next() != round) ranges.push_back({round, round});
  ranges.back().last = round;
}

// Replays the table of origins as the learner will, so that every entry takes effect or is
// reported.
std::vector<RoundRange> without_effect(const Salvage::Memory& memory, std::uint64_t origins_max,
                                       const std::set<RoundNum>& voids) {
  SnapshotHead at;
  at.origins = Origins(origins_max);
  if (memory.snapshot != nullptr) at = *head_of(*memory.snapshot);
  std::map<EntryId, RoundNum> first_copies;
  std::set<RoundNum> skipped;
  for (const Record& record : memory.records) {
    const auto* const committed = std::get_if<CommittedRecord>(&record);
    if (committed == nullptr) continue;
    const auto& [round, coord, entry] = committed->placed;
    const std::optional<SkipReason> reason =
        skip_reason(at.origins, at.time_step, round, entry, voids.contains(round));
    if (entry.kind != EntryKind::kState && entry.kind != EntryKind::kComponent) continue;
    const auto [first, is_first] = first_copies.try_emplace(entry.id, round);
    if (!reason.has_value()) {
      skipped.erase(first->second);  // That copy came early.
    } else if (is_first && reason != SkipReason::kRepeat && reason != SkipReason::kKeyRepeat &&
               reason != SkipReason::kVoid) {
      skipped.insert(round);
    }
  }
  std::vector<RoundRange> rounds;
  for (const RoundNum round : skipped) extend(rounds, round);
  return rounds;
}

}  // namespace

Salvage::Holding Salvage::add(const Salvage::Memory& memory, RoundNum needed) {
  needed_ = std::max(needed_, needed);
  Holding holding;
  const auto check = [&](std::string refusal) {
    if (holding.refusal.empty()) holding.refusal = std::move(refusal);
  };
  if (memory.snapshot != nullptr) {
    check(add(memory.snapshot));
    holding.snapshot = holding.committed = memory.snapshot->round;
  }
  const GenesisMap* const genesis = genesis_in(memory);
  if (genesis != nullptr) check(add(*genesis));
  Log own;
  for (const Record& record : memory.records) {
    if (const auto* const accepted = std::get_if<AcceptedRecord>(&record)) {
      for (const PlacedEntry& placed : entries_of(accepted->run)) {
        if (!own[placed.round].is_committed) own[placed.round].placed = placed;
      }
    } else if (const auto* const committed = std::get_if<CommittedRecord>(&record)) {
      own[committed->placed.round] = {committed->placed, true};
    } else if (const auto* const mark = std::get_if<CommitMarkRecord>(&record)) {
      holding.committed = std::max(holding.committed, mark->round);
    } else if (const auto* const skips = std::get_if<SkipRecord>(&record)) {
      voids_.insert(skips->voids.begin(), skips->voids.end());
    }
  }
  marked_ = std::max(marked_, holding.committed);
  if (!own.empty() && genesis == nullptr && memory.snapshot == nullptr) {
    check("it no longer says which cluster it belongs to: move its files away, or leave it out");
  }
  holding.last = holding.committed;
  for (auto& [round, found] : own) {
    // A snapshot of another node may have passed over an acceptance that was never chosen.
    if (round <= std::max(holding.snapshot, needed)) continue;
    const auto* const committed = found.is_committed ? &found : nullptr;
    found.is_committed = chosen_entry(round, holding.committed, committed, &found) != nullptr;
    holding.last = std::max(holding.last, round);
    check(add(found));
  }
  return holding;
}

std::string Salvage::add(const GenesisMap& genesis) {
  if (!genesis_.has_value()) genesis_ = genesis;
  const ClusterId first = identity_of(name_, *genesis_);
  const ClusterId other = identity_of(name_, genesis);
  if (first == other) return {};
  return "the journals belong to different clusters, " + to_string(first) + " and " +
         to_string(other) + ": name only the directories of one";
}

std::string Salvage::add(const SnapshotPtr& snapshot) {
  const std::optional<SnapshotHead> head = head_of(*snapshot);
  if (!head.has_value()) return "the snapshot is of another version: use the release that wrote it";
  if (snapshot->round > base()) snapshot_ = snapshot;
  voids_.insert(head->voided.begin(), head->voided.end());
  return add(head->membership.genesis);
}

// A committed entry wins; otherwise the one that was accepted at the highest number (Lamport,
// "Paxos Made Simple", P2c).
std::string Salvage::add(const Found& found) {
  Found& best = log_.try_emplace(found.placed.round, found).first->second;
  if (best.is_committed && found.is_committed && best.placed.entry.id != found.placed.entry.id) {
    return "round " + to_string(found.placed.round) +
           " is committed with another entry here than in an earlier directory: decide which "
           "history to keep, and leave out the other directories";
  }
  if (std::tie(found.is_committed, found.placed.coord) >
      std::tie(best.is_committed, best.placed.coord)) {
    best = found;
  }
  return {};
}

// Empty if `node` was not a founder: the state, and the other nodes' lists, have its address then.
std::string Salvage::address_of(NodeId node) const {
  const Cluster founders = genesis_->cluster();
  const Member* const founder = founders.find(node);
  return founder != nullptr ? founder->address : std::string();
}

std::string Salvage::refusal() const {
  if (!genesis_.has_value()) {
    return "none of these journals says which cluster it belongs to: add another directory";
  }
  const std::vector<RoundNum> voided =
      snapshot_ != nullptr ? head_of(*snapshot_)->voided : std::vector<RoundNum>();
  if (const RoundNum wrong = first_misapplied({voids_.begin(), voids_.end()}, base(), voided);
      wrong != RoundNum(0)) {
    return "the snapshot of round " + to_string(base()) + " has applied round " + to_string(wrong) +
           ", which an operator has skipped: leave out its directory";
  }
  const std::string remedy =
      ": add a directory that has it. Otherwise move the files of the journal that lacks it "
      "away, and lose its entries";
  // An acceptance is not enough: another entry may have been chosen in such a round.
  for (RoundNum round = base().next(); round <= needed_; round = round.next()) {
    if (log_.contains(round) && log_.at(round).is_committed) continue;
    return "the snapshot of round " + to_string(needed_) +
           " is missing, and no journal has the committed entry of round " + to_string(round) +
           remedy;
  }
  const RoundNum last = log_.empty() ? base() : std::max(base(), log_.rbegin()->first);
  const bool is_sparse = last.above(base()) > log_.size() + Electorates::kWindowMax;
  return is_sparse ? "most of the log is missing, probably with a snapshot" + remedy : "";
}

// An entry takes effect only if its origin was opened in the round that it names. Returns what to
// put into the rounds that are missing, or hold an acceptance that such a name disproves.
std::map<RoundNum, Entry> Salvage::repairs() const {
  std::map<RoundNum, Entry> entries;
  std::map<std::uint32_t, std::set<RoundNum>> named;  // By key.
  for (const auto& [round, found] : log_) {
    const OriginId& origin = found.placed.entry.id.origin;
    if (origin.round <= base() || origin.round >= round) continue;
    named[origin.key].insert(origin.round);
    if (const auto there = log_.find(origin.round); there != log_.end()) {
      const auto& [placed, is_committed] = there->second;
      const bool may_be_stale = !is_committed && placed.coord < found.placed.coord;
      if (!may_be_stale || key_opened_by(placed.entry) == origin.key) continue;
    }
    entries[origin.round] = entry_of(OpenOrigin{origin.round.value() << 32 | origin.key});
  }
  // An earlier attempt to open the origin would give the row another name.
  for (const auto& [round, found] : log_) {
    const std::optional<std::uint32_t> key = key_opened_by(found.placed.entry);
    if (found.is_committed || !key.has_value() || !named.contains(*key)) continue;
    if (round < *named[*key].begin()) entries.try_emplace(round);
  }
  return entries;
}

Salvage::Result Salvage::finish(NodeId survivor, Incarnation incarnation,
                                std::optional<RoundNum> leap_to) const {
  Result result;
  result.refusal = refusal();
  if (!result.refusal.empty()) return result;
  GenesisMap genesis = *genesis_;
  genesis.survivor = {{.id = survivor, .address = address_of(survivor)}, incarnation};
  result.old_cluster = old_cluster();
  result.new_cluster = identity_of(name_, genesis);
  std::vector<Record>& records = result.memory.records;
  records = {IdentityRecord{incarnation}, GenesisRecord{genesis}};
  std::map<RoundNum, Entry> repaired = repairs();
  Prng prng(incarnation.value());
  result.last = base();
  const auto commit = [&](Entry entry) {
    if (entry.id.is_nil()) entry.id = prng.entry_id();
    result.last = result.last.next();
    records.push_back(CommittedRecord{{result.last, CoordNum(), std::move(entry)}});
  };
  for (const auto& [round, found] : log_) {
    if (round <= base() || repaired.contains(round)) continue;
    if (result.last.next() < round) result.holes.push_back({result.last.next(), round.previous()});
    while (result.last.next() < round) commit(repaired[result.last.next()]);
    if (!found.is_committed) extend(result.unconfirmed, round);
    // The old cluster's memories must not come to count in the new one, nor its leap be repeated.
    const EntryKind kind = found.placed.entry.kind;
    const bool says_who_votes = kind == EntryKind::kMembers || kind == EntryKind::kReadmit;
    commit(says_who_votes || leap_in(found.placed.entry).has_value() ? Entry()
                                                                     : found.placed.entry);
  }
  // A void round above the last one must not void an entry of the new cluster.
  const std::vector<RoundNum> voids(voids_.begin(), voids_.upper_bound(result.last));
  if (!voids.empty()) records.insert(records.begin() + 2, SkipRecord{voids, {}});
  // A snapshot that no entry follows leaps here, which spares the node the work.
  const RoundNum end =
      leap_to.has_value() ? round_to_leap_to(*leap_to, result.last, incarnation) : result.last;
  const RoundNum start = snapshot_ != nullptr && result.last == base() ? end : base();
  if (snapshot_ != nullptr) result.memory.snapshot = with_genesis(*snapshot_, genesis, start);
  if (end > std::max(start, result.last)) {
    Entry leap = leap_entry(prng.entry_id(), {result.last, end});
    records.push_back(CommittedRecord{{result.last.next(), CoordNum(), std::move(leap)}});
  }
  // A mark says that the round was applied, which would rule out a skip.
  const RoundNum mark = std::min(std::max(marked_, needed_), result.last);
  records.push_back(CommitMarkRecord{start > base() ? start : mark});
  result.next = end.next();
  result.without_effect = without_effect(result.memory, genesis.origins_max, voids_);
  return result;
}

void drop_commit_marks(std::vector<Record>& records, RoundNum& marked) {
  std::erase_if(records, [&](const Record& record) {
    const auto* const mark = std::get_if<CommitMarkRecord>(&record);
    if (mark != nullptr) marked = std::max(marked, mark->round);
    return mark != nullptr;
  });
}

}  // namespace synod::protocol
