#include "simulation/faults/disk_audit.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <functional>
#include <iterator>
#include <numeric>
#include <span>
#include <variant>
#include <vector>

#include "journal/format.hpp"
#include "journal/reading/careful_reader.hpp"
#include "journal/reuse/sectors.hpp"

namespace synod::simulation {
namespace {

// A checkpoint that was written before its snapshot replaces the earlier batches only once that is
// saved, or if they cannot be used anyway.
std::span<const FoundBatch> from_the_beginning(const JournalFindings& findings) {
  std::span<const FoundBatch> chain;
  std::uint64_t next = 0;  // The batch that follows the chain without a gap.
  bool is_broken = false;
  for (std::span rest(findings.batches); !rest.empty(); rest = rest.subspan(1)) {
    if (!rest.front().is_sound) continue;
    const WrittenBatch& batch = *rest.front().written;
    const bool follows = !chain.empty() && !is_broken && batch.number == next;
    const bool is_ahead = batch.kind == WrittenBatch::Kind::kCheckpointBeforeItsSnapshot;
    const bool begins = batch.number == 1 || batch.kind == WrittenBatch::Kind::kCheckpoint ||
                        (is_ahead && (!follows || findings.sound_snapshot >= batch.snapshot));
    if (begins) chain = rest;
    is_broken = !begins && !follows && (is_broken || batch.number - 1 > findings.summarised);
    next = batch.number + 1;
  }
  return chain;
}

// The mark holds only the highest void rounds, so a sound batch must have the others.
bool keeps_its_void_rounds(std::span<const FoundBatch> chain) {
  constexpr std::size_t kVoidsInTheMark = 16;
  std::size_t written = 0;
  std::size_t left = 0;
  for (const FoundBatch& batch : chain) {
    for (const Record& record : *batch.written->records) {
      const auto* const skips = std::get_if<SkipRecord>(&record);
      if (skips == nullptr) continue;
      written = skips->voids.size();
      if (batch.is_sound) left = written;
    }
  }
  return left + kVoidsInTheMark >= written;
}

// The newest segment in use, where the next batches go.
std::uint64_t newest_segment(const SimulatedDisk::Image& image) {
  std::uint64_t newest = 0;
  for (const auto& [name, content] : image) {
    const auto sequence = journal_format::segment_sequence(name);
    if (sequence.has_value() && used_bytes(name, content) > 0) newest = *sequence;
  }
  return newest;
}

// The files that a start reads.
std::vector<std::string> files_in_use(const SimulatedDisk::Image& image) {
  std::vector<std::string> names;
  for (const auto& [name, content] : image) {
    const bool read = name == journal_format::kMarkName ||
                      journal_format::segment_sequence(name).has_value() ||
                      journal_format::snapshot_round(name).has_value();
    if (read && used_bytes(name, content) > 0) names.push_back(name);
  }
  return names;
}

bool is_kept_by_a_feed(const std::string& name) { return name.starts_with("kept-"); }

// Sometimes those of a feed, if there are any.
std::vector<std::string> files_for_rot(Prng& prng, const SimulatedDisk::Image& image) {
  std::vector<std::string> kept;
  for (const auto& [name, content] : image) {
    if (is_kept_by_a_feed(name) && used_bytes(content) > 0) kept.push_back(name);
  }
  return !kept.empty() && prng.chance(0.4) ? kept : files_in_use(image);
}

std::uint64_t without_zeros(std::span<const std::byte> content) {
  constexpr std::size_t kBlock = 256;
  constexpr std::array<std::byte, kBlock> kZeros{};
  std::size_t used = content.size();
  // Most of a segment was never written.
  while (used >= kBlock && std::memcmp(&content[used - kBlock], kZeros.data(), kBlock) == 0) {
    used -= kBlock;
  }
  while (used > 0 && content[used - 1] == std::byte{0}) --used;
  return used;
}

}  // namespace

std::uint64_t used_bytes(const Bytes& content) { return without_zeros(content); }

std::uint64_t used_bytes(const std::string& name, const Bytes& content) {
  std::uint64_t used = used_bytes(content);
  if (is_kept_by_a_feed(name)) return used;
  const std::uint64_t segment = journal_format::segment_sequence(name).value_or(0);
  // A reused segment has no header until its first batch, so this tries the simulator's sizes.
  for (const std::uint16_t sector : {std::uint16_t{512}, std::uint16_t{128}}) {
    while (used > 0) {
      const std::uint64_t last = (used - 1) / sector * sector;
      if (!journal_format::is_stale({segment, last, sector}, std::span(content).subspan(last)))
        break;
      used = without_zeros(std::span(content).first(last));
    }
  }
  return used;
}

// These are the rules of docs/formats/journal.md, "How a start checks the journal".
DiskVerdict audit(const WriteLedger& ledger, const SimulatedDisk::Image& image) {
  const JournalFindings findings = compare(ledger, image);
  const std::span<const FoundBatch> chain = from_the_beginning(findings);
  if (chain.empty() || findings.has_strays) return {};
  const WrittenBatch& first = *chain.front().written;
  DiskVerdict verdict{.last = first.number - 1, .incarnation = first.incarnation};
  std::uint64_t holes_to = 0;  // The last batch of the last hole.
  for (const FoundBatch& batch : chain) {
    if (!batch.is_sound) continue;
    if (batch.written->number > verdict.last + 1) holes_to = batch.written->number - 1;
    verdict.last = batch.written->number;
    verdict.segment = batch.segment;
  }
  if (findings.is_closed && verdict.last < findings.summarised) {
    holes_to = verdict.last = findings.summarised;
    verdict.segment = chain.back().segment;
  }
  if (verdict.last < findings.proven || holes_to > findings.summarised) return {};
  const bool has_snapshot =
      first.snapshot == RoundNum(0) || findings.sound_snapshot >= first.snapshot;
  verdict.sound = holes_to == 0 && has_snapshot;
  verdict.repairs = !verdict.sound && std::ranges::any_of(chain, &FoundBatch::has_genesis) &&
                    keeps_its_void_rounds(chain);
  // The next checkpoint depends on the newest snapshot, even if no start reads it.
  verdict.whole = verdict.sound && findings.sound_snapshot == findings.newest_snapshot &&
                  verdict.segment == newest_segment(image);
  return verdict.is_kept() ? verdict : DiskVerdict{};
}

std::vector<FoundBatch> batches_in_use(const WriteLedger& ledger,
                                       const SimulatedDisk::Image& image) {
  const JournalFindings findings = compare(ledger, image);
  const std::span<const FoundBatch> chain = from_the_beginning(findings);
  return {chain.begin(), chain.end()};
}

bool is_noticed(const DiskVerdict& before, const DiskVerdict& after) {
  if (!after.is_kept()) return true;
  return before.is_kept() && after.last == before.last && (before.sound || !after.sound);
}

Damage draw_rot(Prng& prng, const SimulatedDisk::Image& image, std::uint64_t bytes_max) {
  const std::vector<std::string> names = files_for_rot(prng, image);
  if (names.empty()) return {};
  Damage damage;
  damage.name = names[prng.below(names.size())];
  const Bytes& content = image.at(damage.name);
  const std::uint64_t used = used_bytes(damage.name, content);
  damage.offset = prng.below(used);
  if (prng.chance(0.2)) {  // The file loses its end, and with it the headers that prove the loss.
    damage.bytes.resize(used - damage.offset);
    return damage;
  }
  const std::uint64_t size = 1 + prng.below(std::min(bytes_max, used - damage.offset));
  const auto at = content.begin() + static_cast<std::ptrdiff_t>(damage.offset);
  damage.bytes.assign(at, at + static_cast<std::ptrdiff_t>(size));
  for (std::byte& byte : damage.bytes) {
    if (&byte == damage.bytes.data() || prng.chance(0.5)) {
      byte ^= static_cast<std::byte>(1u << prng.below(8));
    }
  }
  return damage;
}

Damage as_unreadable(const Damage& rot, const SimulatedDisk& disk) {
  const std::uint64_t first = rot.offset - rot.offset % disk.sector_bytes();
  const std::uint64_t rest = disk.content(rot.name)->size() - first;
  const Bytes junk(std::min<std::uint64_t>(rest, disk.sector_bytes()),
                   journal_format::CarefulReader::kJunk);
  return {rot.name, first, junk, true};
}

Damage draw_misread(Prng& prng, const SimulatedDisk::Image& image) {
  constexpr std::size_t kSector = 512;
  const std::vector<std::string> names = files_in_use(image);
  if (names.empty()) return {};
  Damage damage;
  damage.name = names[prng.below(names.size())];
  damage.bytes = image.at(damage.name);
  const Bytes& other = image.at(names[prng.below(names.size())]);
  // One sector, or the whole file, comes from the wrong place.
  if (prng.chance(0.3)) {
    const std::size_t size = damage.bytes.size();
    damage.bytes = other;
    damage.bytes.resize(size);
    return damage;
  }
  const std::size_t to = prng.below(used_bytes(damage.name, damage.bytes)) / kSector * kSector;
  const std::size_t from = prng.below(other.size()) / kSector * kSector;
  for (std::size_t i = 0; i < kSector; ++i) {
    if (to + i < damage.bytes.size() && from + i < other.size()) {
      damage.bytes[to + i] = other[from + i];
    }
  }
  return damage;
}

void apply(const Damage& damage, SimulatedDisk::Image& image) {
  Bytes& content = image.at(damage.name);
  std::ranges::copy(damage.bytes, content.begin() + static_cast<std::ptrdiff_t>(damage.offset));
}

void apply(const Damage& damage, SimulatedDisk& disk) {
  disk.overwrite(damage.name, damage.offset, damage.bytes);
  if (damage.is_unreadable) disk.make_unreadable(damage.name, damage.offset);
}

std::uint64_t changed_bytes(const SimulatedDisk::Image& before, const SimulatedDisk::Image& after) {
  std::uint64_t changed = 0;
  for (const auto& [name, content] : before) {
    const Bytes& other = after.at(name);
    if (content == other) continue;  // Much faster than byte by byte.
    changed += static_cast<std::uint64_t>(std::inner_product(
        content.begin(), content.end(), other.begin(), std::uint64_t{0}, std::plus<>(),
        [](std::byte one, std::byte two) { return one == two ? std::uint64_t{0} : 1; }));
  }
  return changed;
}

}  // namespace synod::simulation
