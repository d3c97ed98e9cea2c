// synod-journal inspect|verify DIR: prints a journal, and says whether it is whole. Reads only.
// synod-journal inspect|verify BACKUP: says what a backup holds, and whether it is whole.
// synod-journal adopt DIR: detects a copy, and adopts it if the operator vouches for it.
// synod-journal recover DIR|BACKUP…: see recover.hpp.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <synod/replica.hpp>

#include "journal/adoption.hpp"
#include "journal/image.hpp"
#include "journal/set_aside.hpp"
#include "tools/journal/backup_file.hpp"
#include "tools/journal/disk.hpp"
#include "tools/journal/recover.hpp"
#include "tools/journal/violation.hpp"

namespace {

using synod::Bytes;
using namespace synod::journal_format;

constexpr int kFine = 0;
constexpr int kNotWhole = 1;
constexpr int kUsage = 2;
constexpr int kCannotOpen = 3;

void print(Scan& scan) {
  for (const ScannedBatch& batch : scan.batches()) {
    const BatchHeader& header = batch.header;
    std::printf("batch=%llu file=%s offset=%llu bytes=%u%s\n",
                static_cast<unsigned long long>(header.number),
                segment_name(header.segment).c_str(),
                static_cast<unsigned long long>(header.offset), header.body_bytes,
                header.checkpoint != Checkpoint::kNone ? " checkpoint" : "");
    for (std::size_t i = batch.records_begin; i < batch.records_end; ++i) {
      std::printf("  %s\n", synod::describe(scan.records()[i]).c_str());
    }
  }
}

// Says what is wrong with the snapshots, and returns the worst.
absl::Status print_snapshots(const Image& image, const Scan& scan) {
  absl::Status worst;
  for (const auto& [name, stored] : image.in_place) {
    const auto round = snapshot_round(name);
    if (!round.has_value()) continue;
    const auto snapshot = image.snapshot(scan, name, stored);
    if (snapshot.ok()) {
      std::printf("snapshot=%s round=%s bytes=%zu\n", name.c_str(), to_string(*round).c_str(),
                  (*snapshot)->bytes.size());
    } else {
      if (!absl::IsFailedPrecondition(worst)) worst = snapshot.status();
      std::printf("bad %s: %s\n", name.c_str(), std::string(snapshot.status().message()).c_str());
    }
  }
  return worst;
}

// Reports copies, which a start sets aside even if their content is sound.
void print_copies(const Image& image, const Scan& scan) {
  if (!image.copied(image.in_place, scan).empty()) {
    std::printf(
        "this is a copy: a node that starts with it sets it aside. To make it the node's "
        "journal, see `synod-journal adopt`\n");
  }
  for (const auto& [set, places] : image.copies) {
    std::printf(
        "the directory also contains %s-*, a copy that a start has set aside: see "
        "`synod-journal adopt`\n",
        set.c_str());
  }
}

int explain_interruption(const std::string& set) {
  std::printf(
      "a start, or `adopt`, was interrupted while it renamed this journal's files to or from "
      "%s-*\n",
      set.c_str());
  std::puts(set.starts_with(kCopied)
                ? "to continue from the copy, run `synod-journal adopt DIR`; otherwise start the "
                  "node: it begins an empty journal"
                : "start the node: it finishes this, and begins an empty journal");
  return kNotWhole;
}

int examine(const std::string& directory, const Image& image, bool inspect) {
  if (image.incomplete.has_value()) return explain_interruption(*image.incomplete);
  Scan scan = image.scan(image.in_place);
  const bool has_segments = std::ranges::any_of(
      image.in_place, [](const auto& place) { return segment_sequence(place.first).has_value(); });
  if (!has_segments) {
    std::fprintf(
        stderr,
        image.in_place.empty()
            ? "%s: contains no journal\n"
            : "%s: contains files of a journal, but its segments are missing: it is damaged\n",
        directory.c_str());
    print_copies(image, scan);
    return kCannotOpen;
  }
  if (!scan.status().ok()) {
    std::fprintf(stderr, "%s\n", std::string(scan.status().message()).c_str());
    return kCannotOpen;
  }
  std::printf("journal of %s, incarnation %s\n",
              synod::journal_format::describe(image.owner()).c_str(),
              to_string(scan.incarnation()).c_str());
  if (inspect) print(scan);
  for (const Problem& problem : scan.problems()) {
    std::printf("bad %s offset=%llu: %s\n", problem.file.c_str(),
                static_cast<unsigned long long>(problem.offset), problem.what.c_str());
  }
  // Without a chain, the tool cannot tell which memory a snapshot must belong to.
  const absl::Status snapshots = scan.empty() ? absl::OkStatus() : print_snapshots(image, scan);
  const bool has_snapshot = image.has_snapshot(image.in_place, scan);
  if (!has_snapshot) {
    std::printf("bad %s: missing, although the records need it\n",
                snapshot_name(scan.checkpoint_round()).c_str());
  }
  const bool lost = !has_snapshot || scan.damaged();
  const bool torn = !snapshots.ok() || !scan.problems().empty();
  std::printf("whole up to batch %llu, durable at least up to batch %llu\n",
              static_cast<unsigned long long>(scan.last()),
              static_cast<unsigned long long>(scan.synced()));
  const bool refused = absl::IsFailedPrecondition(snapshots) && !scan.damaged();
  std::puts(refused ? "the node does not start with these files"
            : lost  ? "damaged: entries or votes that were durable may be missing. When the node "
                      "starts, it sets these files aside and learns from the other nodes. If those "
                      "cannot form a quorum, as in a cluster of one, the cluster stops"
            : torn  ? "torn: the next start drops what is bad. If a crash interrupted the write, "
                      "nothing that was acknowledged is lost. If the disk damaged it later, the "
                      "votes of the last second before the crash may be lost"
                    : "whole");
  print_copies(image, scan);
  return print_violation(directory) || lost || torn ? kNotWhole : kFine;
}

bool is_directory(const std::string& directory) {
  std::error_code error;
  if (std::filesystem::is_directory(directory, error)) return true;
  std::fprintf(stderr, "%s: no such directory\n", directory.c_str());
  return false;
}

bool is_file(const std::string& path) {
  std::error_code error;
  return std::filesystem::is_regular_file(path, error);
}

int examine_backup(const std::string& path) {
  const absl::StatusOr<BackupFile> backup = read_backup(path, BackupUse::kCheck);
  if (backup.ok()) {
    std::printf("%s: whole\n", describe(*backup).c_str());
    return kFine;
  }
  std::fprintf(stderr, "%s: %s\n", path.c_str(), std::string(backup.status().message()).c_str());
  return absl::IsDataLoss(backup.status()) ? kNotWhole : kCannotOpen;
}

int examine(const std::string& directory, bool inspect) {
  if (!is_directory(directory)) return kCannotOpen;
  Disk disk(directory);
  const auto image =
      disk.wait<absl::StatusOr<Image>>([&](auto done) { read_image(disk.files(), done); });
  if (image.ok()) return examine(directory, *image, inspect);
  std::fprintf(stderr, "%s: %s\n", directory.c_str(),
               std::string(image.status().message()).c_str());
  return kCannotOpen;
}

constexpr std::string_view kVouched = "--this-is-the-latest";

void print_what_is_vouched_for() {
  std::printf(
      "This journal is a copy. To make it the node's journal, run the command again with\n"
      "%s. Do this only if the node has not run since the copying began,\n"
      "neither with the original nor with an empty directory. If you restore a whole cluster from\n"
      "copies, none of its nodes may have run since the first copy was begun. A start that only "
      "set\n"
      "the copy aside does not matter.\n"
      "If you are not sure, do not adopt the copy: the cluster may lose acknowledged entries, and\n"
      "its nodes may disagree. Start the node as it is: it begins an empty journal and learns "
      "from\n"
      "the other nodes.\n",
      std::string(kVouched).c_str());
}

int adopt(const std::string& directory, AdoptionMode mode) {
  if (!is_directory(directory)) return kCannotOpen;
  Disk disk(directory);
  const auto adoption = disk.wait<absl::StatusOr<Adoption>>(
      [&](auto done) { synod::journal_format::adopt(disk.files(), mode, done); });
  if (!adoption.ok()) {
    std::fprintf(stderr, "%s\n", std::string(adoption.status().message()).c_str());
    return absl::IsDataLoss(adoption.status()) ? kNotWhole : kCannotOpen;
  }
  std::printf("journal of %s, incarnation %s, rounds up to %s: checked, whole\n",
              synod::journal_format::describe(adoption->owner).c_str(),
              to_string(adoption->incarnation).c_str(), to_string(adoption->last_round).c_str());
  for (const CopiedFile& file : adoption->copied) {
    std::printf("copied: %s was written as %s, and is now %s\n", file.name.c_str(),
                synod::journal_format::describe(file.written).c_str(),
                synod::journal_format::describe(file.found).c_str());
  }
  if (!adoption->is_a_copy) {
    std::printf("this journal is not a copy: there is nothing to adopt\n");
    return kFine;
  }
  if (adoption->brings_back) {
    std::printf(
        "an earlier start set the copy aside and created a new journal, which holds no vote;\n"
        "adopting the copy deletes that journal\n");
  }
  if (mode == AdoptionMode::kAdopt) {
    std::printf(
        "adopted: the node continues from this copy at its next start.\n"
        "Delete the original now. If the node ever starts with it again, which it cannot detect,\n"
        "the cluster may lose acknowledged entries.\n");
    return kFine;
  }
  print_what_is_vouched_for();
  return kNotWhole;
}

int usage() {
  std::fprintf(stderr,
               "usage: synod-journal inspect|verify DIR|BACKUP\n"
               "       synod-journal adopt DIR [%s]\n"
               "       synod-journal recover DIR|BACKUP... [--into NEW_DIR]\n",
               std::string(kVouched).c_str());
  return kUsage;
}

int recover(std::vector<std::string> words) {
  std::optional<std::string> into;
  if (words.size() >= 2 && words[words.size() - 2] == "--into") {
    into = words.back();
    words.resize(words.size() - 2);
  }
  const auto is_option = [](const std::string& word) { return word.starts_with('-'); };
  if (words.empty() || std::ranges::any_of(words, is_option)) return usage();
  for (const std::string& source : words) {
    if (!is_file(source) && !is_directory(source)) return kCannotOpen;
  }
  const absl::Status status = recover_cluster(words, into);
  if (status.ok()) return kFine;
  std::fprintf(stderr, "%s\n", std::string(status.message()).c_str());
  return absl::IsDataLoss(status) ? kNotWhole : kCannotOpen;
}

}  // namespace

int main(int count, char** arguments) {
  const std::vector<std::string> words(arguments + 1, arguments + count);
  if (!words.empty() && words[0] == "recover") return recover({words.begin() + 1, words.end()});
  const bool adopts = !words.empty() && words[0] == "adopt";
  if (adopts && words.size() == 2) return adopt(words[1], AdoptionMode::kLook);
  if (adopts && words.size() == 3 && words[2] == kVouched) {
    return adopt(words[1], AdoptionMode::kAdopt);
  }
  if (words.size() != 2 || (words[0] != "inspect" && words[0] != "verify")) return usage();
  return is_file(words[1]) ? examine_backup(words[1]) : examine(words[1], words[0] == "inspect");
}
