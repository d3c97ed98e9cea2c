#include "groups/journal/violations.hpp"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include "journal/format.hpp"

namespace synod::groups::shared_format {
namespace {

std::string note_prefix() { return std::string(journal_format::kViolationName) + "-"; }
std::string note_name(std::uint64_t group) { return absl::StrCat(note_prefix(), group); }

}  // namespace

void Violations::find_in(const std::vector<std::string>& names) {
  const std::string prefix = note_prefix();
  for (const std::string& name : names) {
    std::uint64_t group = 0;
    if (name.starts_with(prefix) && absl::SimpleAtoi(name.substr(prefix.size()), &group) &&
        name == note_name(group)) {
      groups_.insert(group);
    }
  }
}

// Both operations are queued at once, so that they outlive the journal.
void Violations::keep(std::uint64_t group, const std::string& text) {
  if (!groups_.insert(group).second) return;
  const Payload line = Payload::copy_of(text + '\n');
  const auto ignore = [line](const absl::Status& /*on a full disk, the empty file is enough*/) {};
  files_.create(note_name(group), 0, ignore);
  files_.write(note_name(group), 0, line.bytes(), true, ignore);
}

void Violations::forget(std::uint64_t group) {
  if (groups_.erase(group) == 0) return;
  files_.remove(note_name(group), [](const absl::Status& /*the next start tries again*/) {});
}

absl::Status Violations::check(std::uint64_t group) const {
  if (!groups_.contains(group)) return absl::OkStatus();
  return absl::FailedPreconditionError(absl::StrCat(
      "group ", group, " stopped earlier because its data contradicts that of another node; the ",
      "file `", note_name(group), "` in the shared journal's directory has the details. Delete ",
      "nothing, and follow docs/how-to/recover.md"));
}

}  // namespace synod::groups::shared_format
