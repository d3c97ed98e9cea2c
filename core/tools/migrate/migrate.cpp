#include "tools/migrate/migrate.hpp"

#include <optional>
#include <string>
#include <utility>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/text.hpp>

#include "base/add_once.hpp"
#include "host/shared/system_seed.hpp"
#include "journal/migration_advice.hpp"
#include "tools/migrate/sources.hpp"
#include "tools/migrate/target.hpp"

namespace synod::tools {
namespace {

using migrate::Migration;
using migrate::Quorum;

struct MigrateCall {
  Words sources;
  std::string into;  // Empty: only report.
  bool is_forced = false;
  std::optional<Cluster> members;
};

template <class Integer>
bool read_positive(std::string_view text, Integer& number) {
  return parse_whole(text, number) && number > 0;
}

bool read_members(std::string_view list, std::vector<Member>& members) {
  for (const std::string& item : split_list(list)) {
    const std::size_t colon = item.find(':');
    std::uint64_t id = 0;
    std::uint32_t weight = 1;
    if (!read_positive(item.substr(0, colon), id)) return false;
    if (colon != std::string::npos && !read_positive(item.substr(colon + 1), weight)) return false;
    members.push_back({.id = NodeId(id), .weight = weight});
  }
  return !members.empty();
}

// Returns the mistake, or an empty text.
std::string read_call(const Words& words, MigrateCall& call) {
  constexpr std::size_t kMembersMax = 64;
  Cluster members;
  const auto read_into = [&call](std::string_view text) {
    return std::exchange(call.into, text).empty() && !text.empty();
  };
  CommandLine line = parse_flags(
      words,
      {.flags = {
           {"--into", "one new directory", read_into},
           switch_flag("--force", call.is_forced),
           {"--members", "the ids of the acceptors, such as 2,3,4, or 2:1,3:1,4:2 with weights",
            [&](std::string_view text) { return read_members(text, members.members); }},
           {"--quorum", "the weight that an election needed",
            [&](std::string_view text) { return read_positive(text, members.policy.phase1); }}}});
  call.sources = std::move(line.operands);
  if (!line.mistake.empty()) return line.mistake;
  if (call.sources.empty()) return "a directory is missing";
  if (members.members.empty()) return members.policy.phase1 > 0 ? "--quorum needs --members" : "";
  // Only the first phase matters here. Any size of it is valid if the second needs all.
  for (const Member& member : members.members) members.policy.phase2 += member.weight;
  call.members = members;
  return refusal(members, kMembersMax);
}

void print_rounds(const std::vector<RoundRange>& ranges, const char* what, const char* more,
                  Output& output) {
  for (const auto& [first, last] : ranges) {
    output.print_line("- Rounds " + to_string(first) + " to " + to_string(last) + ' ' + what +
                      more);
    output.add("risks", {{"first", first.value()}, {"last", last.value()}, {"what", what}});
  }
}

void print_quorum(Quorum quorum, Output& output) {
  const auto say = [&output](const char* word, const char* text) {
    output.set({{"quorum", word}});
    output.print_line(text);
  };
  switch (quorum) {
    case Quorum::kAll:
      return say("all", "The directories of all nodes are there.");
    case Quorum::kStated:
      return say("stated", "The directories are a quorum of the members that you named.");
    case Quorum::kAssumed:
      return say("assumed",
                 "The directories are a quorum, unless your program has reduced the number of\n"
                 "acceptors, or changed their weights, roles or quorums. If it has, name the last\n"
                 "members with --members.");
    case Quorum::kMissing:
      return say(
          "missing",
          "The directories are no quorum. Entries that only the nodes above hold are missing,\n"
          "even acknowledged ones. If some of these nodes were removed, name the last members\n"
          "with --members.");
  }
}

// Returns whether the result has every acknowledged entry.
bool report(const Migration::Result& result, Output& output) {
  const protocol::Salvage::Result& log = result.salvaged;
  output.print_line("\nTogether they hold the log up to round " + to_string(log.last) + '.');
  output.set({{"last_round", log.last.value()}});
  for (const auto& [node, reason] : result.attendance.absences) {
    output.print_line("- Node " + to_string(node) + " does not count: " + reason + '.');
    output.add("absent", {{"node", node.value()}, {"reason", reason}});
  }
  const bool has_quorum = result.attendance.quorum != Quorum::kMissing;
  if (!has_quorum) {
    print_rounds(log.unconfirmed, "are not known to be committed",
                 ". They are kept, but other entries may have been chosen.", output);
    print_rounds(log.holes, "are missing", ". Later entries take effect without them.", output);
  }
  print_rounds(result.lost, "were committed, and are missing", ".", output);
  print_quorum(result.attendance.quorum, output);
  output.flush();
  return has_quorum && result.lost.empty();
}

std::string typed(const std::string& path) {
  return printable_text(journal_format::shell_word(path));
}

// How the first node gets the directory `made` in the place of `old`.
std::string how_to_replace(std::string old, const std::string& made) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (!fs::exists(made, error)) return "Its directory " + typed(made) + " was moved already.";
  while (old.size() > 1 && old.ends_with('/')) old.pop_back();
  const fs::path name = fs::path(old).filename();
  const bool is_inside =
      fs::canonical(made, error).string().starts_with(fs::canonical(old, error).string() + '/');
  if (is_inside || name == "." || name == "..") return "Start it with " + typed(made) + '.';
  return "Give it its new directory, for instance with\n     mv -T " + typed(old) + ' ' +
         typed(old + "-0.1") + " && mv -T " + typed(made) + ' ' + typed(old);
}

// `nodes` begins with the one that has the log.
void print_steps(const MigrateCall& call, const std::vector<NodeId>& nodes, bool lacks_nodes,
                 Output& output) {
  const auto path_of = [&call](NodeId node) {
    return (std::filesystem::path(call.into) / directory_name(node)).string();
  };
  for (const NodeId node : nodes) {
    output.add("directories", {{"node", node.value()}, {"path", path_of(node)}});
  }
  const std::string first = to_string(nodes.front());
  output.print(
      "\n1. Node %s has the log. %s\n"
      "   On another file system it needs `synod journal adopt DIR --this-is-the-latest`.\n"
      "2. Copy every other member's directory from %s to its machine.\n"
      "   Do not run this command there: each run makes another cluster.\n"
      "3. Start all members with the new program. Writes wait until all of them run.\n"
      "   Do not change the members meanwhile.\n",
      first.c_str(), how_to_replace(call.sources.front(), path_of(nodes.front())).c_str(),
      typed(call.into).c_str());
  if (lacks_nodes) {
    output.print_line(
        "   A member that does not count must run too. If its machine is gone, start it on\n"
        "   another one, with its new directory.");
  }
  output.print_line(
      "Never start the old program again: the old cluster could come back beside the new one.");
}

absl::Status migrate_cluster(const MigrateCall& call, Output& output) {
  Migration migration;
  OldDirectories directories(migration, call.is_forced, output);
  for (const std::string& source : call.sources) {
    if (absl::Status status = directories.add(source); !status.ok()) return status;
  }
  auto result = migration.finish(Incarnation(system_seed() | 1), call.members);
  if (!result.ok()) return result.status();
  if (!report(*result, output) && !call.is_forced) {
    return absl::DataLossError(
        "nothing was written: add more directories, or accept the loss with --force");
  }
  if (call.into.empty()) {
    output.print_line("\nNothing was written. To migrate, add --into NEW_DIR.");
    return absl::OkStatus();
  }
  std::vector<NodeId> nodes = {result->first.node};
  for (const NodeId node : result->attendance.nodes) add_once(nodes, node);
  const bool lacks_nodes = !result->attendance.absences.empty();
  const absl::StatusOr<ClusterId> cluster =
      write_target(call.into, call.sources, *std::move(result));
  if (!cluster.ok()) return cluster.status();
  print_steps(call, nodes, lacks_nodes, output);
  output.print_line("\ncluster_id=" + to_string(*cluster));
  output.set({{"cluster_id", to_string(*cluster)}});
  return absl::OkStatus();
}

}  // namespace

int run_migrate(const Words& words, Output& output) {
  MigrateCall call;
  if (const std::string mistake = read_call(words, call); !mistake.empty()) {
    output.remark(
        "synod migrate: %s\n"
        "usage: synod migrate DIR... [--into NEW_DIR] [--force] [--members LIST [--quorum N]]\n",
        printable_text(mistake).c_str());
    return 2;
  }
  const absl::Status status = migrate_cluster(call, output);
  if (status.ok()) return 0;
  output.remark("%s\n", printable_text(std::string(status.message())).c_str());
  return absl::IsDataLoss(status) ? 1 : 3;
}

}  // namespace synod::tools
