// Whether a backup has every entry that was acknowledged before it began (ADR 39).
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

namespace synod::journal_format {

// Ordered from worst to best. Pruning spares a backup that is better than all newer ones.
enum class Completeness : std::uint8_t {
  kKnownStale,  // It may lack such entries.
  kUnknown,     // The file does not say, because a release before 0.4 wrote it.
  kComplete,
};

// The eight bytes by which a file says it. They fill a field that older releases wrote as 0, and
// that they ignore in a backup.
[[nodiscard]] std::uint64_t completeness_field(Completeness completeness);
[[nodiscard]] Completeness completeness_in_field(std::uint64_t field);
// `beginning` is the first kHeaderBytes of one node's backup. Any other bytes give kUnknown.
[[nodiscard]] Completeness completeness_in_header(std::span<const std::byte> beginning);

// The value of the key `completeness` in answers, reports and the log.
[[nodiscard]] std::string completeness_word(Completeness completeness);
// That word and its meaning, for a person.
[[nodiscard]] std::string explain_completeness(Completeness completeness);

[[nodiscard]] constexpr Completeness stale_if(bool is_stale) {
  return is_stale ? Completeness::kKnownStale : Completeness::kComplete;
}

}  // namespace synod::journal_format
