#include "tools/journal/recover.hpp"

#include <cinttypes>
#include <filesystem>
#include <utility>

#include <synod/journal.hpp>

#include "protocol/members/salvage.hpp"
#include "tools/journal/disk.hpp"
#include "tools/journal/new_journal.hpp"
#include "tools/journal/survivors.hpp"
#include "tools/journal/violation.hpp"

namespace {

using namespace synod;
using namespace synod::journal_format;
using synod::tools::about;
using synod::tools::Output;
using synod::tools::Survivors;

// `what` is also a field, and `more` ends its sentence.
void print(const std::vector<RoundRange>& ranges, const char* what, const char* more,
           Output& output) {
  for (const auto& [first, last] : ranges) {
    output.print("- Rounds %" PRIu64 " to %" PRIu64 " %s%s\n", first.value(), last.value(), what,
                 more);
    output.add("risks", {{"first", first.value()}, {"last", last.value()}, {"what", what}});
  }
}

void print_risks(const protocol::Salvage::Result& result, RoundNum marked, Output& output) {
  const std::string cluster = to_string(result.old_cluster);
  output.print("\nTogether they hold the log of cluster %s up to round %" PRIu64 ".\n",
               cluster.c_str(), result.last.value());
  output.set({{"old_cluster_id", cluster},
              {"last_round", result.last.value()},
              {"next_round", result.next.value()}});
  if (result.next > result.last.next()) {
    output.print_line("- The new cluster goes on at round " + to_string(result.next) +
                      ", so that nobody takes an old round for a new one.");
  }
  print(result.unconfirmed, "are not known to be committed",
        ". They are kept, but other entries may have been chosen.", output);
  print(result.without_effect, "have no effect",
        ": their entries were given up, or their session had ended. If an earlier "
        "round is missing or not known to be committed, they may have been acknowledged.",
        output);
  print(result.holes, "are missing", ". Later entries take effect without them.", output);
  if (marked > result.last)
    print({{result.last.next(), marked}}, "were committed, and are missing", ".", output);
}

// Says whether acknowledged entries can be missing, and what more the operator can do.
void print_possible_loss(const tools::RollCall& roll_call, Output& output) {
  using enum tools::RollCall::Verdict;
  constexpr const char* kLaterEntriesAreGone =
      "- Later entries are gone, even acknowledged ones. So are those that only damaged batches "
      "had.";
  // A backup alone is meant to take the cluster back.
  if (!roll_call.has_directories()) return output.print_line(kLaterEntriesAreGone);
  const tools::RollCall::Verdict verdict = roll_call.verdict(output);
  output.set({{"quorum", verdict == kQuorum ? "present" : "missing"}});
  switch (verdict) {
    case kQuorum:
      return output.print_line(
          "- The intact directories are a quorum. So they hold every acknowledged entry, unless "
          "one "
          "of them is an old copy, or has lost writes unnoticed.");
    case kAllInVain:
      return output.print_line(
          "- The directories of all members are given, but those that count are no quorum. The "
          "sound entries of the others are used too. So an acknowledged entry is missing only if "
          "every node that stored it has lost it: by damage, by a lost write, or with an earlier "
          "directory. If a member's earlier directory still exists, add it.");
    case kIncomplete:
      output.print_line(
          "- The directories are no quorum. Add those of other members, if any exist.");
      return output.print_line(kLaterEntriesAreGone);
  }
}

absl::Status write_journal(const std::string& directory, const Owner& owner,
                           protocol::Salvage::Memory memory, const StreamedState& state) {
  Disk disk(directory);
  if (absl::Status status = check_is_new(disk); !status.ok()) return status;
  absl::Status status = write_new_journal(disk, {.cluster = owner.cluster, .node = owner.node},
                                          std::move(memory), state);
  if (status.ok()) return status;
  return {status.code(),
          std::string(status.message()) +
              ". Do not start a node with this directory. Run the command again with another one"};
}

}  // namespace

// A source may lie on a failing or read-only disk, which must not prevent the recovery. Only the
// note of an earlier recovery is replaced, because the operator has given that one up.
void retire_source(const std::string& source, const std::string& new_cluster, Output& output) {
  constexpr std::string_view kRecovered = " was recovered from it";
  std::error_code error;
  if (!std::filesystem::is_directory(source, error)) return;
  if (std::filesystem::exists(std::filesystem::path(source) / kViolationName, error) &&
      !first_line_of_note(source).contains(kRecovered)) {
    return;
  }
  const std::string note = std::string(kRetiredNote) + ": cluster " + new_cluster +
                           std::string(kRecovered) +
                           ". To join that cluster, start this node with an empty directory and "
                           "that cluster id. Only if no cluster that was made from it has taken a "
                           "write may you delete the file `violation` instead\n";
  const absl::Status status =
      tools::write_whole_file(source, std::string(kViolationName), std::as_bytes(std::span(note)));
  if (status.ok()) return;
  output.print_line("- Never start a node with " + source +
                    ", which cannot be marked as retired: " + std::string(status.message()));
}

absl::Status recover_cluster(const std::vector<std::string>& sources,
                             const std::optional<std::string>& into,
                             std::optional<RoundNum> leap_to, Output& output) {
  Survivors survivors(output, BackupUse::kHead);
  for (const std::string& source : sources) {
    if (absl::Status status = survivors.add(source); !status.ok()) return status;
    print_violation(source, output);
    output.flush();
  }
  protocol::Salvage::Result result = survivors.finish(survivors.first().node, leap_to);
  if (!result.refusal.empty()) return absl::DataLossError(result.refusal);
  print_risks(result, survivors.marked(), output);
  print_possible_loss(survivors.roll_call(), output);
  output.flush();
  const std::string node = "node " + to_string(survivors.first().node);
  if (!into.has_value()) {
    output.print(
        "\nNothing was changed. If a quorum of the old cluster can still run, and no node "
        "has\nreported a violation, start that instead.\n"
        "Otherwise run this command on the machine of %s with --into NEW_DIR.\n",
        node.c_str());
    return absl::OkStatus();
  }
  const absl::Status status =
      write_journal(*into, survivors.first(), std::move(result.memory), survivors.state());
  if (!status.ok()) return about(*into, status);
  const std::string cluster = to_string(result.new_cluster);
  for (const std::string& source : sources) retire_source(source, cluster, output);
  output.print(
      "\nThe new cluster id is %s.\n"
      "1. Start %s with %s and this cluster id. It serves reads at once.\n"
      "2. Start every other member with an empty directory and this cluster id. They join once\n"
      "   all of them run. Writes wait until then, or until you have removed the missing ones.\n"
      "3. Restart the clients.\n\ncluster_id=%s\n",
      cluster.c_str(), node.c_str(), into->c_str(), cluster.c_str());
  output.set({{"cluster_id", cluster}});
  return absl::OkStatus();
}
