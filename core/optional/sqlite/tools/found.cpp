// The new cluster begins as one does that was recovered from a backup (ADR 32). So no node can
// begin with an empty database: the log starts after a snapshot.
#include <algorithm>
#include <filesystem>
#include <utility>

#include <absl/cleanup/cleanup.h>

#include <synod/hash.hpp>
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

// Saves a snapshot, a section at a time.
class SnapshotStream {
 public:
  SnapshotStream(Disk& disk, Journal& journal, const protocol::SnapshotHead& head)
      : disk_(disk), journal_(journal), unsaved_(protocol::begin_snapshot(head)) {}

  void add(std::span<const std::byte> section) {
    constexpr std::size_t kPartBytes = 8 << 20;
    ByteWriter(unsaved_).u64(section.size());
    ByteWriter(unsaved_).raw(section);
    if (unsaved_.size() >= kPartBytes) save(false);
  }
  void finish() { save(true); }

 private:
  void save(bool is_last) {
    checksum_.add(unsaved_);
    if (is_last) ByteWriter(unsaved_).u64(checksum_.value());
    const std::uint64_t offset = std::exchange(saved_, saved_ + unsaved_.size());
    const SnapshotPart part{kFoundingRound, offset, Payload::of(std::exchange(unsaved_, {})),
                            saved_, is_last};
    database::require(disk_.wait<absl::Status>([&](auto done) { journal_.save(part, done); }));
  }

  Disk& disk_;
  Journal& journal_;
  Bytes unsaved_;
  std::uint64_t saved_ = 0;
  RunningFingerprint checksum_;
};

void save_snapshot(const std::string& path, SnapshotStream stream) {
  const database::File file(path, O_RDONLY);
  const std::uint64_t size = std::filesystem::file_size(path);
  stream.add(std::as_bytes(std::span(disk::kFirstPiece)));
  Bytes part(1 << 20);
  for (std::uint64_t at = 0; at < size; at += part.size()) {
    const std::span bytes = std::span(part).first(file.read(at, part));
    stream.add(detail::piece_of_file(at / part.size(), at, bytes, at + part.size() >= size));
  }
  stream.add({});  // The fields are those of a new state.
  stream.finish();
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
  // The records come first, as in write_new_journal().
  Journal journal(disk.files(), {.cluster = name, .node = genesis.survivor->member.id});
  database::require(
      disk.wait<absl::StatusOr<Loaded>>([&](auto done) { journal.load(done); }).status());
  const WriteBatch records{{IdentityRecord{genesis.survivor->incarnation}, GenesisRecord{genesis},
                            CommitMarkRecord{kFoundingRound}},
                           true,
                           kFoundingRound};
  const WriteBatch empty;
  for (const WriteBatch* each : {&records, &empty}) {
    database::require(
        disk.wait<absl::Status>([&](auto done) { (void)journal.write(*each, done); }));
  }
  const protocol::SnapshotHead head{kFoundingRound,
                                    system_seed(),
                                    {genesis, {}, kFoundingRound, {}, 0},
                                    RoundNum(),
                                    protocol::Origins(genesis.origins_max),
                                    genesis.version};
  save_snapshot(copy, SnapshotStream(disk, journal, head));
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
