#include "journal/backup/completeness.hpp"

#include "journal/format.hpp"

namespace synod::journal_format {
namespace {

// In a file, these numbers read as the texts "complete" and "stale".
constexpr std::uint64_t kCompleteField = 0x6574656c706d6f63;
constexpr std::uint64_t kStaleField = 0x656c617473;

}  // namespace

std::uint64_t completeness_field(Completeness completeness) {
  if (completeness == Completeness::kUnknown) return 0;
  return completeness == Completeness::kComplete ? kCompleteField : kStaleField;
}

Completeness completeness_in_field(std::uint64_t field) {
  if (field == kCompleteField) return Completeness::kComplete;
  return field == kStaleField ? Completeness::kKnownStale : Completeness::kUnknown;
}

Completeness completeness_in_header(std::span<const std::byte> beginning) {
  SnapshotHeader header;
  if (get(beginning, header) != HeaderKind::kSound) return Completeness::kUnknown;
  return completeness_in_field(header.memory.value());
}

std::string completeness_word(Completeness completeness) {
  if (completeness == Completeness::kUnknown) return "unknown";
  return completeness == Completeness::kComplete ? "complete" : "stale";
}

std::string explain_completeness(Completeness completeness) {
  if (completeness == Completeness::kUnknown) {
    return "completeness unknown: the release that made it did not record that";
  }
  return completeness == Completeness::kComplete
             ? "complete: it has every entry that was acknowledged before it began"
             : "stale: it may lack entries that were acknowledged before it began";
}

}  // namespace synod::journal_format
