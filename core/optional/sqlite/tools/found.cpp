// The new cluster begins as one does that was recovered from a backup (ADR 32). So no node can
// begin with an empty database: the log starts after a snapshot.
#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include <absl/cleanup/cleanup.h>

#include <synod/journal.hpp>

#include "base/dangling_link.hpp"
#include "disk/tasks.hpp"
#include "host/shared/system_seed.hpp"
#include "protocol/snapshots/snapshot_codec.hpp"
#include "sqlite/pages.hpp"
#include "sqlite/tables.hpp"
#include "sqlite/tools/copies.hpp"
#include "sqlite/tools/schema_warnings.hpp"
#include "sqlite/tools/verbs.hpp"
#include "tools/journal/new_journal.hpp"

namespace synod::sqlite_tool {
namespace {

constexpr RoundNum kFoundingRound(1);

GenesisMap genesis_of(const Founding& founding) {
  GenesisMap genesis;
  for (const Member& member : founding.members) {
    genesis.members.push_back({member, Incarnation(system_seed() | 1)});
  }
  genesis.survivor = genesis.members.front();
  std::ranges::sort(genesis.members, {}, [](const GenesisMember& each) { return each.member.id; });
  genesis.version = {kNewestFormat, founding.state_version};
  return genesis;
}

absl::Status read_sections(const std::string& path, TakeBytes take) {
  const auto add = [take](std::span<const std::byte> content) {
    Bytes section;
    protocol::add_section(section, content);
    return take(section);
  };
  const database::File file(path, O_RDONLY);
  const std::uint64_t size = std::filesystem::file_size(path);
  absl::Status status = add(std::as_bytes(std::span(disk::kFirstPiece)));
  Bytes part(1 << 20);
  for (std::uint64_t at = 0; status.ok() && at < size; at += part.size()) {
    const std::span bytes = std::span(part).first(file.read(at, part));
    status = add(detail::piece_of_file(at / part.size(), at, bytes, at + part.size() >= size));
  }
  return status.ok() ? add({}) : status;  // The fields are those of a new state.
}

// Returns warnings.
std::vector<std::string> prepare_copy(const std::string& file, const std::string& target,
                                      const std::string& extension) {
  PlainConnection copy(target, PlainConnection::Use::kWrite);
  copy.load(extension);
  if (!copy.first("SELECT 1 FROM sqlite_schema WHERE name = 'synod_head' COLLATE NOCASE").empty()) {
    database::refuse_call(file + " has a table synod_head. If it is a node's, export it first");
  }
  std::vector<std::string> warnings = warnings_about_schema(copy);
  copy.run(detail::kCreateHeadTable);
  return warnings;
}

// Returns warnings.
std::vector<std::string> copy_for_nodes(const std::string& file, const std::string& target,
                                        const std::string& extension) {
  PlainConnection source(file, PlainConnection::Use::kReadForeign);
  source.load(extension);
  const bool is_laid_out_anew = source.copy_to(target, /*is_for_node=*/true);
  std::vector<std::string> warnings = prepare_copy(file, target, extension);
  if (write_trailers(target, /*has_checksums=*/true)) return warnings;
  warnings.push_back(file +
                     (is_laid_out_anew
                          ? " gets no checksums, because SQLite left no room in its pages"
                          : " uses a collation or a function of its program, so its pages get no "
                            "checksums. To get them, found the cluster again with --extension"));
  return warnings;
}

void write_founding_journal(Disk& disk, ClusterId name, const GenesisMap& genesis,
                            const std::string& copy) {
  const protocol::SnapshotHead head{kFoundingRound,
                                    system_seed(),
                                    {genesis, {}, kFoundingRound, {}, 0},
                                    RoundNum(),
                                    protocol::Origins(genesis.origins_max),
                                    genesis.version};
  protocol::Salvage::Memory memory{
      {IdentityRecord{genesis.survivor->incarnation}, GenesisRecord{genesis},
       CommitMarkRecord{kFoundingRound}},
      std::make_shared<Snapshot>(
          Snapshot{kFoundingRound, protocol::sealed(protocol::begin_snapshot(head))})};
  database::require(write_new_journal(
      disk, {.cluster = name, .node = genesis.survivor->member.id}, std::move(memory),
      {.read = [&copy](TakeBytes take) { return read_sections(copy, take); }}));
}

// Requires: it was empty.
void empty_again(const std::string& directory) {
  std::error_code ignored;
  for (const auto& each : std::filesystem::directory_iterator(directory, ignored)) {
    if (each.is_regular_file(ignored)) std::filesystem::remove(each, ignored);
  }
}

}  // namespace

Founded found(const std::string& file, const std::string& directory, const Founding& founding,
              const std::string& extension) {
  const GenesisMap genesis = genesis_of(founding);
  const ClusterId name = ClusterId::of(founding.name);
  if (const std::string link = explain_dangling_link(directory); !link.empty())
    database::refuse_call(link);
  const std::string scratch = directory + "/founding.db";
  if (database::exists(scratch)) {
    database::refuse_call(directory +
                          " holds a founding that has not ended. Unless that still runs, "
                          "empty the directory, and repeat the command");
  }
  Disk disk(directory);
  if (const absl::Status status = check_is_new(disk); !status.ok()) {
    database::refuse_call(directory + " " + std::string(status.message()));
  }
  database::make_directories(directory);
  const ScratchFile copy(scratch);
  std::vector<std::string> warnings = copy_for_nodes(file, copy.path(), extension);
  absl::Cleanup on_error = [&] { empty_again(directory); };
  write_founding_journal(disk, name, genesis, copy.path());
  std::move(on_error).Cancel();
  return {identity_of(name, genesis), std::move(warnings)};
}

}  // namespace synod::sqlite_tool
