#include <synod/simulation/faults.hpp>

#include <algorithm>
#include <functional>
#include <iterator>
#include <type_traits>
#include <utility>

namespace synod::simulation {
namespace {

constexpr std::array<std::string_view, kFaultCount> kFaultNames = {
    "loss", "duplication", "delay", "stragglers", "partition", "one-way",
    // Links.
    "bursts", "replay", "isolate-leader", "isolate-one", "minority", "leader-in-only",
    "leader-out-only", "one-way-pair", "chain", "ring", "star", "quorum-loss",
    "constrained-election", "one-link", "flapping", "clog", "swizzle", "bandwidth",
    "hostile-frames",
    // Clocks, voters, members, snapshots.
    "clock-rates", "suspend", "nay", "abstain", "throwing-voter", "join", "leave", "remove-leader",
    "swap", "shrink", "grow", "quorums", "roles", "two-changes", "window", "snapshot-cut",
    "snapshot-source-dies", "snapshot-newer", "snapshot-receiver-dies",
    // Nodes and disks.
    "crash", "crash-all", "pause", "wipe", "clock-drift", "slow-disk",
    // Disks.
    "unsynced", "torn", "rot", "rot-everywhere", "lost-write", "misdirected-write",
    "misdirected-read", "read-error", "write-error", "open-error", "rename-error", "sync-error",
    "sync-dead", "sync-lie", "disk-full", "sluggish-disk", "hung-disk",
    // Nodes.
    "crash-midway", "kill", "restart-storm", "long-pause", "old-backup", "slow-apply",
    "foreign-directory", "volume-rollback",
    // Strangers.
    "neighbour", "shared-address", "strange-directory", "twin", "strange-frames", "missing-volumes",
    "founder-wiped",
    // Leadership.
    "false-death", "transfer", "clean-stop", "leases",
    // Usage.
    "crowded-turns", "mixed-options", "stubborn-voter", "reservations", "flexible-quorums",
    "learner", "acceptances-to-learners", "eject", "upgrade", "failing-state", "bad-tail", "doubt",
    // Databases.
    "swapped-database", "foreign-database", "wrong-database", "busy-database", "broken-database",
    "stalled-database",
    // Clients and their entries.
    "ordered-streams", "poison", "feed", "runs",
    // Aimed at crossings.
    "old-age", "rot-beside-bad-tail", "rollback-to-alone",
    // Gray.
    "slow-links", "lossy-links", "blinking-links", "starved", "regions", "swallowing"};

bool find(std::string_view name, Fault& fault) {
  for (std::size_t i = 0; i < kFaultCount; ++i) {
    if (kFaultNames[i] == name) {
      fault = static_cast<Fault>(i);
      return true;
    }
  }
  return false;
}

// A share between 0 and `max` percent, more often small than large.
double share(Prng& prng, std::uint64_t max) {
  return static_cast<double>(prng.below(prng.below(max) + 1) + 1) / 100.0;
}

}  // namespace

bool strikes_at_moments(Fault fault) {
  switch (fault) {
    case Fault::kLoss:
    case Fault::kDuplication:
    case Fault::kDelay:
    case Fault::kStragglers:
    case Fault::kBursts:
    case Fault::kReplay:
    case Fault::kBandwidth:
    case Fault::kHostileFrames:
    case Fault::kClockRates:
    case Fault::kNay:
    case Fault::kAbstain:
    case Fault::kThrowingVoter:
    case Fault::kClockDrift:
    case Fault::kSlowDisk:
    case Fault::kUnsynced:
    case Fault::kTorn:
    case Fault::kSharedAddress:
    case Fault::kFounderWiped:
    case Fault::kLeases:
    case Fault::kCrowdedTurns:
    case Fault::kMixedOptions:
    case Fault::kStubbornVoter:
    case Fault::kReservations:
    case Fault::kFlexibleQuorums:
    case Fault::kLearner:
    case Fault::kAcceptancesToLearners:
    case Fault::kUpgrade:
    case Fault::kDoubt:
    case Fault::kOrderedStreams:
    case Fault::kFeed:
    case Fault::kRuns:
    case Fault::kOldAge:
    case Fault::kRollbackToAlone:
      return false;
    default:
      return true;
  }
}

bool changes_members(Fault fault) { return Fault::kJoin <= fault && fault <= Fault::kWindow; }

bool may_cost_a_memory(Fault fault) {
  switch (fault) {
    case Fault::kWipe:
    case Fault::kRot:
    case Fault::kRotEverywhere:
    case Fault::kLostWrite:
    case Fault::kMisdirectedWrite:
    case Fault::kMisdirectedRead:
    case Fault::kSyncLie:
    case Fault::kOldBackup:
    case Fault::kForeignDirectory:
    case Fault::kVolumeRollback:
    case Fault::kBadTail:
    case Fault::kNeighbour:
    case Fault::kStrangeDirectory:
    case Fault::kTwin:
    case Fault::kMissingVolumes:
    case Fault::kSwappedDatabase:
    case Fault::kForeignDatabase:
    case Fault::kWrongDatabase:
    case Fault::kRotBesideBadTail:
    case Fault::kRollbackToAlone:
      return true;
    default:
      return false;
  }
}

std::string_view to_string(Fault fault) { return kFaultNames[static_cast<std::size_t>(fault)]; }

bool Faults::has_any(Fault first, Fault last) const {
  const auto begin = on_.begin() + static_cast<std::ptrdiff_t>(first);
  const auto end = on_.begin() + static_cast<std::ptrdiff_t>(last) + 1;
  return std::find(begin, end, true) != end;
}

Faults Faults::everything() {
  Faults faults;
  std::fill_n(faults.on_.begin(), static_cast<std::size_t>(Fault::kOldAge), true);
  return faults;
}

std::string Faults::text() const {
  std::string text;
  for (std::size_t i = 0; i < kFaultCount; ++i) {
    if (!on_[i]) continue;
    if (!text.empty()) text += ",";
    text += kFaultNames[i];
  }
  return text.empty() ? "none" : text;
}

bool Faults::parse(std::string_view text) {
  Faults parsed;
  while (!text.empty() && text != "none") {
    const std::size_t comma = text.find(',');
    const std::string_view name = text.substr(0, comma);
    Fault fault = Fault::kLoss;
    if (name == "all") {
      const Faults all = everything();
      std::ranges::transform(parsed.on_, all.on_, parsed.on_.begin(), std::logical_or<>());
    } else if (find(name, fault)) {
      parsed.set(fault);
    } else if (name.starts_with("no-") && find(name.substr(3), fault)) {
      parsed.set(fault, false);
    } else {
      return false;
    }
    text = comma == std::string_view::npos ? std::string_view() : text.substr(comma + 1);
  }
  *this = parsed;
  return true;
}

FaultPlan draw_strengths(Prng& prng, const Faults& faults) {
  using std::chrono::microseconds;
  using std::chrono::milliseconds;
  // Draw values for disabled classes too, so that removing one class does not change the others.
  FaultPlan plan;
  plan.faults = faults;
  const double loss = share(prng, 40);
  const double duplication = share(prng, 50);
  const Duration mean = prng.between(milliseconds(1), milliseconds(100));
  const double stragglers = share(prng, 5);
  const Duration late = prng.between(milliseconds(500), milliseconds(30'000));
  plan.mean_between = prng.between(milliseconds(200), milliseconds(4000));
  plan.mean_length = prng.between(milliseconds(50), milliseconds(3000));
  const Duration slow = prng.between(milliseconds(20), milliseconds(800));
  const auto drift = static_cast<std::int64_t>(prng.below(10'000));
  const double bursts = share(prng, 3);
  const Duration burst = prng.between(milliseconds(20), milliseconds(2000));
  const double replays = share(prng, 20);
  const double mutations = share(prng, 10);
  const std::uint64_t bandwidth = 8'000 + prng.below(200'000);
  const double nay = share(prng, 30);
  const double abstain = share(prng, 40);
  const double throws = share(prng, 20);
  if (faults.has(Fault::kBursts)) {
    plan.network.bursts = bursts;
    plan.network.burst_length = burst;
  }
  if (faults.has(Fault::kReplay)) plan.network.replays = replays;
  if (faults.has(Fault::kHostileFrames)) plan.network.mutations = mutations;
  if (faults.has(Fault::kBandwidth)) plan.network.bytes_per_second = bandwidth;
  if (faults.has(Fault::kNay)) plan.nay = nay;
  if (faults.has(Fault::kAbstain)) plan.abstain = abstain;
  if (faults.has(Fault::kThrowingVoter)) plan.throws = throws;
  plan.sluggishness = static_cast<std::int64_t>(10 + prng.below(prng.below(990) + 1));
  plan.hang_max = prng.between(milliseconds(500), milliseconds(60'000));
  plan.pause_max = prng.between(milliseconds(10'000), milliseconds(180'000));
  plan.apply_max = prng.between(milliseconds(1), milliseconds(2000));
  plan.rotten_bytes_max = 1 + prng.below(64);
  if (faults.has(Fault::kLoss)) plan.network.loss = loss;
  if (faults.has(Fault::kDuplication)) plan.network.duplication = duplication;
  if (faults.has(Fault::kDelay)) plan.network.delay_mean = mean;
  if (faults.has(Fault::kStragglers)) {
    plan.network.stragglers = stragglers;
    plan.network.straggler_delay = late;
  }
  if (faults.has(Fault::kSlowDisk)) plan.disk_delay_max = slow;
  if (faults.has(Fault::kClockDrift)) plan.drift_ppm_max = drift;
  if (faults.has(Fault::kLeases)) plan.drift_ppm_max = 100'000;
  return plan;
}

Limits draw_limits(std::uint64_t seed, Limits limits) {
  Prng prng(seed);
  const bool small = prng.chance(0.5);
  // Draw for unchanged limits too, so that one limit does not affect the others.
  const auto shrink = [&](auto& limit, std::uint64_t least, std::uint64_t most) {
    const bool shrinks = prng.chance(0.4) && small;
    const std::uint64_t drawn = least + prng.below(most - least + 1);
    if (shrinks && drawn < limit) limit = static_cast<std::decay_t<decltype(limit)>>(drawn);
  };
  shrink(limits.window_max, 1, 8);
  shrink(limits.accepted_ahead_max, 64, 256);
  shrink(limits.batch_entries_max, 1, 4);
  shrink(limits.batch_bytes_max, 1, 256);
  shrink(limits.queue_entries_max, 2, 16);
  shrink(limits.reads_max, 1, 8);
  shrink(limits.retained_entries_max, 1, 64);
  shrink(limits.fetch_entries_max, 1, 8);
  shrink(limits.fetch_bytes_max, 1, 512);
  shrink(limits.promise_page_entries_max, 1, 4);
  shrink(limits.promise_page_bytes_max, 1, 256);
  shrink(limits.snapshot_chunk_bytes, 64, 4096);
  shrink(limits.lazy_bytes_max, 1, 4096);
  shrink(limits.window_bytes_max, 0, 256);
  shrink(limits.snapshot_part_bytes, 256, 4096);
  shrink(limits.retained_bytes_max, 256, 4096);
  shrink(limits.backlog_bytes_max, 4096, 32'768);
  shrink(limits.ahead_bytes_max, 2048, 16'384);
  shrink(limits.slowed_bytes_min, 4096, 16'384);
  if (prng.chance(0.4) && small) limits.snapshot_rate_max = 32'768 + prng.below(262'144);
  return limits;
}

FaultPlan draw_plan(Prng& prng, const Faults& allowed) {
  // This fault is rare, because a run tests nothing more after it.
  constexpr std::uint64_t kRotEverywhereOneIn = 12;
  Faults faults;
  const std::uint64_t rarity = 3 + prng.below(10);
  Prng copy = prng;
  for (std::size_t i = 0; i < kFaultCount; ++i) {
    const auto fault = static_cast<Fault>(i);
    // The newest classes draw from a copy, so that the seeds of known bugs keep their strengths.
    if (fault == Fault::kUpgrade) copy = prng;
    bool on = (fault >= Fault::kUpgrade ? copy : prng).below(rarity) == 0;
    if (fault == Fault::kRotEverywhere) on = prng.below(kRotEverywhereOneIn) == 0 && on;
    faults.set(fault, on && allowed.has(fault));
  }
  return draw_strengths(prng, faults);
}

}  // namespace synod::simulation
