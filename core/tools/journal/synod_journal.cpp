// synod-journal inspect|verify DIR: prints a journal, and says whether it is whole. Reads only.
// synod-journal inspect|verify BACKUP: says what a backup holds, and whether it is whole.
// synod-journal adopt DIR: detects a copy, and adopts it if the operator vouches for it.
// synod-journal recover DIR|BACKUP…: see recover.hpp.
// groups/commands.hpp has the same for the hosts of groups, and `import`.
#include "tools/journal/synod_journal.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/strings/numbers.h>

#include <synod/replica.hpp>

#include "host/shared/clock_round.hpp"
#include "journal/adoption.hpp"
#include "journal/image.hpp"
#include "journal/migration_advice.hpp"
#include "journal/set_aside.hpp"
#include "tools/journal/backup_file.hpp"
#include "tools/journal/disk.hpp"
#include "tools/journal/group_commands.hpp"
#include "tools/journal/recover.hpp"
#include "tools/journal/shared_journal.hpp"
#include "tools/journal/violation.hpp"

namespace {

using synod::Bytes;
using namespace synod::journal_format;
using synod::tools::Output;
using synod::tools::Words;

constexpr int kFine = 0;
constexpr int kNotWhole = 1;
constexpr int kUsage = 2;
constexpr int kCannotOpen = 3;

void print(const BatchHeader& header, std::span<const synod::Record> records, Output& output) {
  output.print("batch=%llu file=%s offset=%llu bytes=%u%s\n",
               static_cast<unsigned long long>(header.number), segment_name(header.segment).c_str(),
               static_cast<unsigned long long>(header.offset), header.body_bytes,
               header.checkpoint != Checkpoint::kNone ? " checkpoint" : "");
  for (const synod::Record& record : records)
    output.print("  %s\n", synod::describe(record).c_str());
}

// Reads the batches again: only at its end does a scan know which of them are in the chain.
void print_chain(const Image& image, const Chain& chain, bool is_shared, Output& output) {
  for (const Stretch& stretch : chain.stretches()) {
    const std::string name = segment_name(stretch.segment);
    std::uint64_t next = stretch.first;
    image.read_batches({{name, name}},
                       [&](const BatchHeader& header, std::span<const synod::Record> records) {
                         if (header.number != next) return false;
                         print(header, is_shared ? records.first(0) : records, output);
                         return ++next <= stretch.last;
                       });
    if (next > stretch.last) continue;
    return image.failure.Update(absl::UnavailableError(
        name + " has changed while it was read: stop the node, or check the disk"));
  }
}

void print_problem(const std::string& file, const char* gap, const std::string& what,
                   Output& output) {
  output.print_line("bad " + file + gap + what);
  output.add("problems", {{"file", file}, {"what", what}});
}

void print_problems(const std::vector<Problem>& problems, Output& output) {
  for (const Problem& problem : problems) {
    print_problem(problem.file, " ",
                  "offset=" + std::to_string(problem.offset) + ": " + problem.what, output);
  }
}

// Says what is wrong with the snapshots, and returns the worst.
absl::Status print_snapshots(const Image& image, const Scan& scan, Output& output) {
  absl::Status worst;
  for (const auto& [name, stored] : image.in_place) {
    const auto round = snapshot_round(name);
    if (!round.has_value()) continue;
    const absl::StatusOr<std::uint64_t> bytes = image.verify(scan, name, stored);
    if (bytes.ok()) {
      output.print("snapshot=%s round=%s bytes=%llu\n", name.c_str(), to_string(*round).c_str(),
                   static_cast<unsigned long long>(*bytes));
      output.add("snapshots", {{"file", name}, {"round", round->value()}, {"bytes", *bytes}});
    } else {
      if (!absl::IsFailedPrecondition(worst)) worst = bytes.status();
      print_problem(name, ": ", std::string(bytes.status().message()), output);
    }
  }
  return worst;
}

// Reports copies, which a start sets aside even if their content is sound.
void print_copies(const Image& image, const Scan& scan, Output& output) {
  if (!image.copied(image.in_place, scan).empty()) {
    output.print(
        "this is a copy: a node that starts with it sets it aside. To make it the node's "
        "journal, see `synod-journal adopt`\n");
    output.set({{"origin", "copy"}});
  }
  for (const auto& [set, places] : image.copies) {
    output.print(
        "the directory also contains %s-*, a copy that a start has set aside: see "
        "`synod-journal adopt`\n",
        set.c_str());
  }
}

int explain_interruption(const std::string& set, Output& output) {
  output.print(
      "a start, or `adopt`, was interrupted while it renamed this journal's files to or from "
      "%s-*\n",
      set.c_str());
  output.print_line(
      set.starts_with(kCopied)
          ? "to continue from the copy, run `synod-journal adopt DIR`; otherwise start the "
            "node: it begins an empty journal"
          : "start the node: it finishes this, and begins an empty journal");
  return kNotWhole;
}

const char* explain_damage(const Image& image) {
  if (image.is_shared()) {
    return "damaged: entries or votes that were durable may be missing. When the machine starts, "
           "the groups that have lost entries fetch them. If it cannot tell which those are, it "
           "sets these files aside, and all its groups learn from their other members";
  }
  const Scan scan = image.scan(image.in_place, {.keeps_records = false, .allows_holes = true});
  if (!scan.damaged() && scan.knows_its_loss() && image.copied(image.in_place, scan).empty()) {
    return "damaged: entries that were durable may be missing. When the node starts, it keeps the "
           "rest, and does not vote until it has fetched them from the other nodes";
  }
  return "damaged: entries or votes that were durable may be missing. When the node "
         "starts, it sets these files aside and learns from the other nodes. If those "
         "cannot form a quorum, as in a cluster of one, the cluster stops";
}

std::string title_of(const Owner& owner, bool is_shared) {
  return is_shared ? "shared journal of the groups of machine " + to_string(owner.node)
                   : "journal of " + synod::journal_format::describe(owner);
}

int cannot_read(const std::string& directory, const absl::Status& status, Output& output) {
  output.remark("%s: %s\n", directory.c_str(), std::string(status.message()).c_str());
  return kCannotOpen;
}

int examine(const std::string& directory, const Image& image, bool inspect, Output& output) {
  if (image.incomplete.has_value()) return explain_interruption(*image.incomplete, output);
  const Scan scan = image.scan(image.in_place, {.keeps_records = false});
  const bool has_segments = std::ranges::any_of(
      image.in_place, [](const auto& place) { return segment_sequence(place.first).has_value(); });
  if (!has_segments) {
    output.remark(
        image.in_place.empty()
            ? "%s: contains no journal\n"
            : "%s: contains files of a journal, but its segments are missing: it is damaged\n",
        directory.c_str());
    print_copies(image, scan, output);
    return kCannotOpen;
  }
  if (!scan.status().ok()) {
    output.remark("%s\n", std::string(with_directory(scan.status(), directory).message()).c_str());
    return kCannotOpen;
  }
  const bool is_shared = image.is_shared();
  const bool has_snapshot = image.has_snapshot(image.in_place, scan);
  const bool lost = !has_snapshot || scan.damaged();
  const char* const damage = lost ? explain_damage(image) : "";
  if (!image.failure.ok()) return cannot_read(directory, image.failure, output);
  output.print("%s, incarnation %s\n", title_of(image.owner(), is_shared).c_str(),
               to_string(scan.incarnation()).c_str());
  output.set(
      {{"node", image.owner().node.value()}, {"incarnation", to_string(scan.incarnation())}});
  if (inspect) print_chain(image, scan.chain(), is_shared, output);
  if (!image.failure.ok()) return cannot_read(directory, image.failure, output);
  print_problems(image.unreadable, output);
  print_problems(scan.problems(), output);
  // Without a chain, the tool cannot tell which memory a snapshot must belong to.
  const absl::Status snapshots =
      scan.empty() ? absl::OkStatus() : print_snapshots(image, scan, output);
  if (!has_snapshot) {
    print_problem(snapshot_name(scan.checkpoint_round()), ": ",
                  "missing, although the records need it", output);
  }
  const bool are_groups_whole =
      !is_shared ||
      synod::tools::check_group_files(directory, image.owner(), scan.incarnation(), output);
  const bool torn = !snapshots.ok() || !scan.problems().empty();
  output.print("whole up to batch %llu, durable at least up to batch %llu\n",
               static_cast<unsigned long long>(scan.last()),
               static_cast<unsigned long long>(scan.synced()));
  output.set({{"last_batch", scan.last()}, {"durable_batch", scan.synced()}});
  const bool refused = absl::IsFailedPrecondition(snapshots) && !scan.damaged();
  output.print_line(
      refused ? "the node does not start with these files"
      : lost  ? damage
      : torn  ? "torn: the next start drops what is bad. If a crash interrupted the write, "
                "nothing that was acknowledged is lost. If the disk damaged it later, the "
                "votes of the last second before the crash may be lost"
      : are_groups_whole ? "whole"
                         : "damaged: the log is whole, but the groups with bad files are not");
  const bool is_damaged = lost || !are_groups_whole;
  if (!refused) output.set({{"condition", is_damaged ? "damaged" : torn ? "torn" : "whole"}});
  print_copies(image, scan, output);
  return print_violation(directory, output) || is_damaged || torn ? kNotWhole : kFine;
}

bool is_directory(const std::string& directory, Output& output) {
  std::error_code error;
  if (std::filesystem::is_directory(directory, error)) return true;
  output.remark("%s: no such directory\n", directory.c_str());
  return false;
}

bool is_file(const std::string& path) {
  std::error_code error;
  return std::filesystem::is_regular_file(path, error);
}

int exit_status_of(const absl::Status& status, Output& output) {
  if (status.ok()) return kFine;
  output.remark("%s\n", std::string(status.message()).c_str());
  return absl::IsDataLoss(status) ? kNotWhole : kCannotOpen;
}

int examine_backup(const std::string& path, bool inspect, Output& output) {
  if (synod::tools::is_archive_of_groups(path)) {
    return exit_status_of(synod::tools::examine_archive(path, inspect, output), output);
  }
  const absl::StatusOr<BackupFile> backup = read_backup(path, BackupUse::kCheck);
  if (backup.ok()) {
    output.print("%s: whole\n", describe(*backup).c_str());
    report_completeness(path, backup->completeness, output);
    output.set({{"node", backup->owner.node.value()},
                {"cluster_id", to_string(backup->identity)},
                {"last_round", backup->round.value()},
                {"completeness", completeness_word(backup->completeness)},
                {"condition", "whole"}});
    return kFine;
  }
  output.remark("%s: %s\n", path.c_str(), std::string(backup.status().message()).c_str());
  return absl::IsDataLoss(backup.status()) ? kNotWhole : kCannotOpen;
}

int examine(const std::string& directory, bool inspect, Output& output) {
  if (!is_directory(directory, output)) return kCannotOpen;
  Disk disk(directory);
  const auto await = [&disk](auto begin) { return disk.wait<absl::StatusOr<Bytes>>(begin); };
  const auto image = disk.wait<absl::StatusOr<Image>>(
      [&](auto done) { read_image(disk.files(), done, ImageFor::kCheck, await); });
  return image.ok() ? examine(directory, *image, inspect, output)
                    : cannot_read(directory, image.status(), output);
}

int examine_host(const std::string& directory, bool inspect, Output& output) {
  int worst = kFine;
  for (const char* const folder : {"/machines", "/groups"}) {
    output.print_line(directory + folder + ":");
    worst = std::max(worst, examine(directory + folder, inspect, output));
  }
  synod::tools::print_imports(directory, output);
  if (worst != kFine) output.set({{"condition", "damaged"}});
  return worst;
}

constexpr std::string_view kVouched = "--this-is-the-latest";

void print_what_is_vouched_for(Output& output) {
  output.print(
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

int adopt(const std::string& directory, AdoptionMode mode, Output& output) {
  if (!is_directory(directory, output)) return kCannotOpen;
  Disk disk(directory);
  const auto adoption = disk.wait<absl::StatusOr<Adoption>>(
      [&](auto done) { synod::journal_format::adopt(disk.files(), mode, done); });
  if (!adoption.ok()) {
    output.remark("%s\n",
                  std::string(with_directory(adoption.status(), directory).message()).c_str());
    return absl::IsDataLoss(adoption.status()) ? kNotWhole : kCannotOpen;
  }
  const std::string extent =
      adoption->is_shared ? "its log" : "rounds up to " + to_string(adoption->last_round);
  output.print("%s, incarnation %s, %s: checked, whole\n",
               title_of(adoption->owner, adoption->is_shared).c_str(),
               to_string(adoption->incarnation).c_str(), extent.c_str());
  output.set({{"node", adoption->owner.node.value()},
              {"incarnation", to_string(adoption->incarnation)},
              {"last_round", adoption->is_shared ? 0 : adoption->last_round.value()},
              {"condition", "whole"}});
  for (const CopiedFile& file : adoption->copied) {
    output.print("copied: %s was written as %s, and is now %s\n", file.name.c_str(),
                 synod::journal_format::describe(file.written).c_str(),
                 synod::journal_format::describe(file.found).c_str());
  }
  if (!adoption->is_a_copy) {
    output.print("this journal is not a copy: there is nothing to adopt\n");
    return kFine;
  }
  if (adoption->brings_back) {
    output.print(
        "an earlier start set the copy aside and created a new journal, which holds no vote;\n"
        "adopting the copy deletes that journal\n");
  }
  if (mode == AdoptionMode::kAdopt) {
    output.print(
        "adopted: the node continues from this copy at its next start.\n"
        "Delete the original now. If the node ever starts with it again, which it cannot detect,\n"
        "the cluster may lose acknowledged entries.\n");
    output.set({{"origin", "adopted"}});
    return kFine;
  }
  print_what_is_vouched_for(output);
  output.set({{"origin", "copy"}});
  return kNotWhole;
}

std::string usage_text() {
  const std::string adopt = "       synod-journal adopt DIR [" + std::string(kVouched) + "]\n";
  return "usage: synod-journal inspect|verify DIR|BACKUP\n" + adopt +
         "       synod-journal recover DIR|BACKUP... [--into NEW_DIR] [--keep-rounds]\n"
         "         for hosts of groups also [--cluster NAME] [--give-up LIST] [--only "
         "GROUP=SOURCE] [--defer]\n"
         "       synod-journal import DIR|BACKUP... --into HOST_DIR --group N --kind KIND\n"
         "         [--copies N] [--force]\n";
}

int usage(const std::string& mistake, Output& output) {
  output.remark("synod-journal: %s\n%s", mistake.c_str(), usage_text().c_str());
  return kUsage;
}

template <class Integer>
bool read_above_zero(std::string_view text, Integer& number) {
  return absl::SimpleAtoi(std::string(text), &number) && number > 0;
}

bool read_given_up(std::string_view list, synod::tools::GroupRecovery& call) {
  for (const std::string& item : synod::split_list(list)) {
    if (item == "missing") {
      call.gives_up_missing = true;
      continue;
    }
    std::uint64_t group = 0;
    if (!read_above_zero(item, group)) return false;
    call.given_up.insert(group);
  }
  return !list.empty();
}

bool read_only_source(std::string_view text, synod::tools::GroupRecovery& call) {
  const std::size_t sign = text.find('=');
  std::uint64_t group = 0;
  return sign != std::string_view::npos && read_above_zero(text.substr(0, sign), group) &&
         call.only.emplace(group, text.substr(sign + 1)).second;
}

bool are_there(const Words& sources, Output& output) {
  return std::ranges::all_of(sources, [&output](const std::string& source) {
    return is_file(source) || is_directory(source, output);
  });
}

int import_group(const Words& words, Output& output) {
  using namespace synod::tools;
  GroupImport call;
  auto [sources, mistake] = parse_flags(
      words, {.flags = {text_flag("--into", "the directory of a host", call.into),
                        text_flag("--kind", "the name of a kind", call.kind),
                        {"--group", "a number above 0",
                         [&](std::string_view text) { return read_above_zero(text, call.group); }},
                        {"--copies", "a number from 1 to 64",
                         [&](std::string_view text) {
                           return read_above_zero(text, call.copies) && call.copies <= 64;
                         }},
                        switch_flag("--force", call.is_forced)}});
  if (!mistake.empty()) return usage(mistake, output);
  if (sources.empty() || call.into.empty() || call.kind.empty() || call.group == 0) {
    return usage("import needs a directory, --into, --group and --kind", output);
  }
  if (call.kind.size() > 64) return usage("the name of a kind has at most 64 bytes", output);
  if (!are_there(sources, output) || !is_directory(call.into, output)) return kCannotOpen;
  call.sources = std::move(sources);
  return exit_status_of(import_cluster(call, output), output);
}

int recover(const Words& words, Output& output) {
  using namespace synod::tools;
  GroupRecovery call;
  std::optional<std::string>& into = call.into;
  const auto read_into = [&into](std::string_view text) {
    return !std::exchange(into, std::string(text)).has_value();
  };
  bool keeps_rounds = false;
  const auto [sources, mistake] = parse_flags(
      words, {.flags = {{"--into", "one new directory", read_into},
                        switch_flag("--keep-rounds", keeps_rounds),
                        switch_flag("--defer", call.defers_missing),
                        text_flag("--cluster", "the cluster's name", call.cluster),
                        {"--give-up", "the ids of groups, such as 7,8, or `missing`",
                         [&](std::string_view text) { return read_given_up(text, call); }},
                        {"--only", "a group and a source, such as 7=data",
                         [&](std::string_view text) { return read_only_source(text, call); }}}});
  if (!mistake.empty()) return usage(mistake, output);
  if (sources.empty()) return usage("recover needs a directory or a backup", output);
  if (call.defers_missing && call.gives_up_missing) {
    return usage("--defer and `--give-up missing` contradict each other", output);
  }
  if (!are_there(sources, output)) return kCannotOpen;
  if (!keeps_rounds) call.leap_to = synod::round_by_clock();
  if (std::ranges::any_of(sources, is_host_directory) ||
      std::ranges::any_of(sources, is_archive_of_groups)) {
    call.sources = sources;
    return exit_status_of(recover_groups(call, output), output);
  }
  if (!call.cluster.empty() || !call.given_up.empty() || call.gives_up_missing ||
      !call.only.empty() || call.defers_missing) {
    return usage("--cluster, --defer, --give-up and --only are for the hosts of groups", output);
  }
  return exit_status_of(recover_cluster(sources, into, call.leap_to, output), output);
}

// `verb` is inspect, verify or adopt.
int run_on_one_path(const std::string& verb, std::span<const std::string> words, Output& output) {
  // The name of a file may begin with a dash here, without "--" before it.
  std::error_code error;
  const bool begins_with_path = !words.empty() && std::filesystem::exists(words[0], error);
  bool is_vouched = false;
  synod::tools::Syntax syntax;
  if (verb == "adopt")
    syntax.flags = {synod::tools::switch_flag(std::string(kVouched), is_vouched)};
  auto [paths, mistake] = parse_flags(words.subspan(begins_with_path ? 1 : 0), syntax);
  if (begins_with_path) paths.insert(paths.begin(), words[0]);
  if (!mistake.empty()) return usage(mistake, output);
  if (paths.size() != 1)
    return usage(verb + " needs one path, not " + std::to_string(paths.size()), output);
  const std::string& path = paths[0];
  if (synod::tools::is_host_directory(path)) {
    if (verb != "adopt") return examine_host(path, verb == "inspect", output);
    output.remark(
        "%s: belongs to a host of groups: name its folder `machines`, and then `groups`\n",
        path.c_str());
    return kCannotOpen;
  }
  if (verb == "adopt")
    return adopt(path, is_vouched ? AdoptionMode::kAdopt : AdoptionMode::kLook, output);
  return is_file(path) ? examine_backup(path, verb == "inspect", output)
                       : examine(path, verb == "inspect", output);
}

}  // namespace

int synod::tools::run_journal(const Words& words, Output& output) {
  if (words.empty()) return usage("a command is missing", output);
  if (asks_for_help(words)) {
    output.print("%s", usage_text().c_str());
    return 0;
  }
  const std::string& verb = words[0];
  const Words rest(words.begin() + 1, words.end());
  if (verb == "recover") return recover(rest, output);
  if (verb == "import") return import_group(rest, output);
  if (verb == "inspect" || verb == "verify" || verb == "adopt")
    return run_on_one_path(verb, rest, output);
  return usage("there is no command `" + verb + "`", output);
}
