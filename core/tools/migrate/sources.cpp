#include "tools/migrate/sources.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <synod/text.hpp>

#include "journal/reading/careful_reader.hpp"
#include "tools/journal/disk.hpp"

namespace synod::tools {
namespace {

std::string list_flaws(const migrate::OldJournal& journal) {
  constexpr std::size_t kListedMax = 8;
  std::string text;
  for (std::size_t i = 0; i < std::min(journal.flaws.size(), kListedMax); ++i) {
    text += (i > 0 ? "; " : "") + journal.flaws[i];
  }
  return journal.flaws.size() > kListedMax ? text + "; and more" : text;
}

const char* condition_of(const migrate::OldJournal& journal) {
  if (journal.is_damaged) return "damaged";
  return journal.flaws.empty() ? "whole" : "torn";
}

}  // namespace

absl::Status OldDirectories::add(const std::string& directory) {
  absl::Status status = lock(directory);
  if (status.ok()) status = read(directory);
  output_.flush();
  if (status.ok()) return status;
  return {status.code(), directory + ": " + std::string(status.message())};
}

absl::Status OldDirectories::lock(const std::string& directory) {
  std::error_code error;
  if (!std::filesystem::is_directory(directory, error)) {
    return absl::NotFoundError("no such directory");
  }
  for (const std::string& earlier : directories_) {
    if (std::filesystem::equivalent(earlier, directory, error)) {
      return absl::FailedPreconditionError("is the same directory as " + earlier);
    }
  }
  directories_.push_back(directory);
  if (locks_.emplace_back(std::filesystem::path(directory) / "lock").is_held_by_another()) {
    return absl::FailedPreconditionError("a process uses this directory: stop all nodes first");
  }
  return absl::OkStatus();
}

absl::Status OldDirectories::read(const std::string& directory) {
  Disk disk(directory);
  auto names = disk.wait<absl::StatusOr<std::vector<std::string>>>(
      [&](auto done) { disk.files().list(done); });
  if (!names.ok()) return names.status();
  using journal_format::CarefulReader;
  const auto careful =
      std::make_shared<CarefulReader>(disk.files(), CarefulReader::kBytesMaxOfTool);
  const auto read_part = [&](const std::string& name, std::uint64_t offset, std::uint64_t size) {
    return disk.wait<absl::StatusOr<Bytes>>(
        [&](auto done) { careful->read_part(name, offset, size, done); });
  };
  const migrate::OldFiles files{.names = *std::move(names), .read = read_part};
  std::vector<std::string> prefixes = migrate::sets_aside(files.names);
  prefixes.insert(prefixes.begin(), "");
  bool has_journal = false;
  for (const std::string& prefix : prefixes) {
    if (!prefix.empty() && !is_forced_) {
      output_.print("%s: a start has set %s* aside. Only --force uses these files\n",
                    printable_text(directory).c_str(), printable_text(prefix).c_str());
      continue;
    }
    absl::StatusOr<migrate::OldJournal> journal = migrate::read_old_journal(files, prefix);
    if (!journal.ok()) return journal.status();
    if (journal->is_damaged &&
        (!is_forced_ || (prefix.empty() && journal->owner.node == NodeId()))) {
      return absl::DataLossError("the journal is damaged (" + list_flaws(*journal) +
                                 "). Leave this directory out" +
                                 (is_forced_ ? "" : ", or use its sound parts with --force"));
    }
    if (journal->owner.node == NodeId()) continue;
    has_journal = true;
    if (absl::Status added = add(directory, prefix, *std::move(journal)); !added.ok()) return added;
  }
  if (has_journal) return absl::OkStatus();
  return absl::NotFoundError("contains no journal of Synod 0.1: leave it out");
}

absl::Status OldDirectories::add(const std::string& directory, const std::string& prefix,
                                 migrate::OldJournal journal) {
  const std::string path = prefix.empty() ? directory : directory + '/' + prefix + '*';
  const NodeId node = journal.owner.node;
  const std::string condition = condition_of(journal);
  const std::string flaws = list_flaws(journal);
  using enum migrate::Migration::Place;
  const auto holding = migration_.add(std::move(journal), prefix.empty() ? kInPlace : kSetAside);
  if (!holding.ok()) return holding.status();
  std::string line = path + ": node " + to_string(node) + ", ";
  if (holding->snapshot > RoundNum(0)) {
    line += "snapshot of round " + to_string(holding->snapshot) + ", ";
  }
  output_.print_line(printable_text(line + "committed up to round " +
                                    to_string(holding->committed) + ", entries up to round " +
                                    to_string(holding->last)));
  if (!flaws.empty()) output_.print_line(printable_text("  " + condition + ": " + flaws));
  output_.add("journals", {{"path", path},
                           {"node", node.value()},
                           {"condition", condition},
                           {"snapshot_round", holding->snapshot.value()},
                           {"committed_round", holding->committed.value()},
                           {"last_round", holding->last.value()}});
  return absl::OkStatus();
}

}  // namespace synod::tools
