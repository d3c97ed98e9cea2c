#include "tools/journal/shared_journal.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>
#include <vector>

#include <absl/strings/str_cat.h>

#include "journal/scrub/file_checks.hpp"
#include "journal/set_aside.hpp"
#include "tools/journal/disk.hpp"

namespace synod::tools {
namespace {

// Returns what is wrong with the file, or an empty string.
std::string check_large_snapshot(Disk& disk, const std::string& name,
                                 const journal_format::Owner& owner, RoundNum round) {
  constexpr std::uint64_t kPartBytes = 2u << 20;
  std::optional<journal_format::SnapshotCheck> check;
  for (std::uint64_t offset = 0; !check.has_value() || !check->is_done(); offset += kPartBytes) {
    const auto part = disk.wait<absl::StatusOr<Bytes>>(
        [&](auto done) { disk.files().read_part(name, offset, kPartBytes, done); });
    if (!part.ok()) return std::string(part.status().message());
    if (!check.has_value()) {
      if (part->size() < journal_format::kHeaderBytes) return "the file ends too early";
      journal_format::SnapshotHeader header;
      (void)get(*part, header);
      check.emplace(owner, header.memory, round);
    }
    if (std::string wrong = check->add(*part, part->size() < kPartBytes); !wrong.empty())
      return wrong;
  }
  return {};
}

}  // namespace

bool is_host_directory(const std::string& directory) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::directory_iterator each(directory, error), end; !error && each != end;
       each.increment(error)) {
    if (journal_format::is_of_a_journal(each->path().filename().string())) return false;
  }
  return fs::is_directory(directory + "/machines", error) ||
         fs::is_directory(directory + "/groups", error);
}

bool check_group_files(const std::string& directory, const journal_format::Owner& owner,
                       Incarnation journal, Output& output) {
  Disk disk(directory);
  auto names = disk.wait<absl::StatusOr<std::vector<std::string>>>(
      [&](auto done) { disk.files().list(done); });
  if (!names.ok()) {
    output.print_line("bad directory: " + std::string(names.status().message()));
    return false;
  }
  std::ranges::sort(*names);
  const std::string own = absl::StrCat("group-", absl::Hex(journal.value(), absl::kZeroPad16), "-");
  const std::size_t snapshot_at = own.size() + 17;  // Behind the number of the group's creation.
  std::size_t snapshots = 0;
  bool is_well = true;
  for (const std::string& name : *names) {
    const auto round = name.starts_with(own) && name.size() > snapshot_at
                           ? journal_format::snapshot_round(name.substr(snapshot_at))
                           : std::nullopt;
    snapshots += round.has_value() ? 1 : 0;
    std::string wrong = round.has_value() ? check_large_snapshot(disk, name, owner, *round) : "";
    if (name.starts_with("violation-")) wrong = "this group has stopped, and does not start here";
    if (wrong.empty()) continue;
    is_well = false;
    output.print_line(absl::StrCat("bad ", name, ": ", wrong));
    output.add("problems", {{"file", name}, {"what", wrong}});
  }
  output.print("checked %zu large snapshots; only a start can tell whether one is missing\n",
               snapshots);
  return is_well;
}

}  // namespace synod::tools
