#include "journal/reading/salvaging.hpp"

#include <algorithm>
#include <utility>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace synod::journal_format {
namespace {

// Accepts any incarnation, which damaged segments may not show. Salvage checks the cluster.
SnapshotPtr newest_whole_snapshot(const Image& image, const Image::Places& places,
                                  std::vector<absl::Status>& unused) {
  for (auto place = places.rbegin(); place != places.rend(); ++place) {
    const std::optional<RoundNum> round = snapshot_round(place->first);
    if (!round.has_value()) continue;
    const Bytes& content = image.content.at(place->second);
    SnapshotHeader header;
    (void)get(content, header);
    const auto snapshot = read_snapshot(image.owner(), header.memory, *round, content);
    if (snapshot.ok() && !protocol::is_stub(**snapshot)) return *snapshot;
    unused.push_back(snapshot.status());
  }
  return nullptr;
}

// If the chain is gone, the names tell: a journal removes the entries up to its oldest snapshot.
RoundNum needed_snapshot(const Scan& scan, const Image::Places& places) {
  if (!scan.empty()) return scan.checkpoint_round();
  for (const auto& [name, stored] : places) {
    if (const std::optional<RoundNum> round = snapshot_round(name)) return *round;
  }
  return {};
}

}  // namespace

std::vector<Record> sound_records(const Image& image, const Image::Places& places) {
  std::vector<Record> records;
  std::uint16_t sector_bytes = 0;
  for (const auto& [name, stored] : places) {
    const std::optional<std::uint64_t> sequence = segment_sequence(name);
    if (sequence.has_value())
      read_sound_batches(*sequence, image.content.at(stored), sector_bytes, records);
  }
  return records;
}

SalvagedJournal salvage_journal(const Image& image, const Image::Places& places, Scan scan,
                                protocol::Salvage& salvage, RoundNum& marked) {
  SalvagedJournal journal;
  journal.is_damaged = scan.damaged() || !scan.problems().empty();
  journal.needed = needed_snapshot(scan, places);
  const protocol::Salvage::Memory memory{
      std::move(scan.records()), newest_whole_snapshot(image, places, journal.unused_snapshots)};
  if (memory.snapshot != nullptr) journal.snapshot = memory.snapshot->round;
  journal.holding = salvage.add(memory, journal.needed);
  if (!journal.is_damaged || !journal.holding.refusal.empty()) return journal;
  std::vector<Record> strays = sound_records(image, places);
  protocol::drop_commit_marks(strays, marked);
  const protocol::Salvage::Holding rest = salvage.add({std::move(strays), memory.snapshot});
  journal.holding.refusal = rest.refusal;
  journal.holding.last = std::max(journal.holding.last, rest.last);
  return journal;
}

}  // namespace synod::journal_format
