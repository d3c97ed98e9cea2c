#include "journal/reading/salvaging.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "journal/reading/stub_records.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::journal_format {
namespace {

struct SoundSnapshots {
  SnapshotPtr whole;  // The newest one.
  SnapshotPtr stub;   // The newest one, unless it is older than `whole`.
};

// Accepts any incarnation, which damaged segments may not show. Salvage checks the cluster.
SoundSnapshots newest_snapshots(const Image& image, const Image::Places& places,
                                std::vector<absl::Status>& unused) {
  SnapshotPtr stub;
  for (auto place = places.rbegin(); place != places.rend(); ++place) {
    const std::optional<RoundNum> round = snapshot_round(place->first);
    if (!round.has_value()) continue;
    const Bytes& content = image.files.at(place->second).content;
    SnapshotHeader header;
    (void)get(content, header);
    const auto snapshot = read_snapshot(image.owner(), header.memory, *round, content);
    if (snapshot.ok() && !protocol::is_stub(**snapshot)) return {*snapshot, stub};
    if (snapshot.ok() && stub == nullptr) stub = *snapshot;
    unused.push_back(snapshot.status());
  }
  return {nullptr, stub};
}

// If the chain is gone, the names tell: a journal removes the entries up to its oldest snapshot.
RoundNum needed_snapshot(const Scan& scan, const Image::Places& places) {
  if (!scan.empty()) return scan.checkpoint_round();
  for (const auto& [name, stored] : places) {
    if (const std::optional<RoundNum> round = snapshot_round(name)) return *round;
  }
  return {};
}

// Any part of a journal's records needs one of these, to say which cluster it belongs to.
std::vector<Record> founding_records(const std::vector<Record>& chain, const SnapshotPtr& stub) {
  if (stub != nullptr) return records_of_stub(*stub);
  const auto genesis = std::ranges::find_if(
      chain, [](const Record& record) { return std::holds_alternative<GenesisRecord>(record); });
  return genesis != chain.end() ? std::vector{*genesis} : std::vector<Record>();
}

}  // namespace

std::vector<Record> sound_records(const Image& image, const Image::Places& places) {
  std::vector<Record> records;
  image.read_batches(places, [&](const BatchHeader& /*header*/, const std::vector<Record>& batch) {
    records.append_range(batch);
    return true;
  });
  return records;
}

SalvagedJournal salvage_journal(const Image& image, const Image::Places& places, Scan scan,
                                protocol::Salvage& salvage, RoundNum& marked) {
  SalvagedJournal journal;
  journal.is_damaged = scan.damaged() || !scan.problems().empty();
  journal.needed = needed_snapshot(scan, places);
  const auto [whole, stub] = newest_snapshots(image, places, journal.unused_snapshots);
  if (whole != nullptr) journal.snapshot = whole->round;
  // A stub proves that its round was committed, but not that any acceptance below it was chosen.
  if (stub != nullptr) marked = std::max(marked, stub->round);
  const std::vector<Record> founding = founding_records(scan.records(), stub);
  // Salvage checks only the first founding of a memory, so the stub's is also added by itself.
  journal.holding = salvage.add({founding, nullptr});
  if (!journal.holding.refusal.empty()) return journal;
  scan.records().append_range(founding);
  journal.holding = salvage.add({std::move(scan.records()), whole}, journal.needed);
  if (!journal.is_damaged || !journal.holding.refusal.empty()) return journal;
  std::vector<Record> strays = sound_records(image, places);
  protocol::drop_commit_marks(strays, marked);
  strays.append_range(founding);
  const protocol::Salvage::Holding rest = salvage.add({std::move(strays), whole});
  journal.holding.refusal = rest.refusal;
  journal.holding.last = std::max(journal.holding.last, rest.last);
  return journal;
}

}  // namespace synod::journal_format
