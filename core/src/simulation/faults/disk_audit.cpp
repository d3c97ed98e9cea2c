#include "simulation/faults/disk_audit.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <functional>
#include <iterator>
#include <numeric>
#include <optional>
#include <vector>

#include "journal/format.hpp"
#include "journal/reading/careful_reader.hpp"
#include "journal/reuse/sectors.hpp"
#include "journal/scan.hpp"

namespace synod::simulation {
namespace {

using journal_format::Owner;

// The one that a start would load.
std::optional<RoundNum> usable_snapshot(const SimulatedDisk::Image& image, const Owner& owner,
                                        const journal_format::Scan& scan) {
  for (auto file = image.rbegin(); file != image.rend(); ++file) {
    const auto round = journal_format::snapshot_round(file->first);
    if (round.has_value() && *round >= scan.checkpoint_round() &&
        journal_format::read_snapshot(owner, scan.incarnation(), *round, file->second).ok()) {
      return round;
    }
  }
  return std::nullopt;
}

// The next checkpoint depends on the newest snapshot, even if no start reads it.
bool newest_snapshot_is_sound(const SimulatedDisk::Image& image, const Owner& owner,
                              Incarnation memory) {
  for (auto file = image.rbegin(); file != image.rend(); ++file) {
    const auto round = journal_format::snapshot_round(file->first);
    if (round.has_value()) {
      return journal_format::read_snapshot(owner, memory, *round, file->second).ok();
    }
  }
  return true;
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

DiskVerdict audit(const SimulatedDisk::Image& image, NodeId node) {
  const Owner owner{ClusterId::of("simulated"), node};
  journal_format::Scan scan(owner, {.keeps_records = false, .allows_holes = true});
  const auto mark = image.find(std::string(journal_format::kMarkName));
  if (mark != image.end()) scan.add_mark(mark->second);
  std::uint64_t newest = 0;  // The newest segment in use, where the next batches go.
  for (const auto& [name, content] : image) {
    const auto sequence = journal_format::segment_sequence(name);
    if (!sequence.has_value()) continue;
    scan.add_segment(*sequence, content);
    if (used_bytes(name, content) > 0) newest = std::max(newest, *sequence);
  }
  scan.finish();
  DiskVerdict verdict;
  verdict.last = scan.last();
  if (!scan.status().ok() || scan.empty() || scan.damaged()) return verdict;
  const std::optional<RoundNum> snapshot = usable_snapshot(image, owner, scan);
  if (snapshot.has_value()) scan.begin_after(*snapshot);
  verdict.sound = scan.chain().holes().empty() &&
                  (snapshot.has_value() || scan.checkpoint_round() == RoundNum(0));
  verdict.repairs = !verdict.sound && scan.knows_its_loss();
  verdict.whole = verdict.sound && newest_snapshot_is_sound(image, owner, scan.incarnation()) &&
                  scan.last_batch().header.segment == newest;
  if (verdict.is_kept()) {
    verdict.incarnation = scan.incarnation();
    verdict.segment = scan.last_batch().header.segment;
  }
  return verdict;
}

DiskVerdict audit_damaged(const DiskVerdict& before, const SimulatedDisk::Image& image,
                          NodeId node) {
  const DiskVerdict found = audit(image, node);
  return before.is_kept() && found.incarnation != before.incarnation ? DiskVerdict{} : found;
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
