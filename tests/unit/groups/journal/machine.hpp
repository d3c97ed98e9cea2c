// A shared journal on a simulated disk, through one life of a process after the other.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include <synod/groups/shared_journal.hpp>

#include "unit/journal/support.hpp"

namespace synod::testing {

using groups::GroupPast;
using groups::SharedJournal;

inline const Record kIdentity = IdentityRecord{kMemory};
inline constexpr std::size_t kSmall = 100;  // The sizes of snapshots without and with a file.
inline constexpr std::size_t kLarge = 700;

class Machine {
 public:
  explicit Machine(std::uint64_t seed = 1) : prng(seed), disk(Prng(seed + 1)) {}
  ~Machine() { close(); }

  groups::SharedJournalOptions options = {
      .journal = {.cluster = kCluster, .node = kNode, .segment_bytes = 4096},
      .small_snapshot_bytes_max = 256};
  Prng prng;
  Loop loop;
  SimulatedDisk disk;
  std::unique_ptr<FileSystem> files;
  std::unique_ptr<SharedJournal> journal;
  std::map<std::uint64_t, std::unique_ptr<Storage>> storages;

  // Makes the call with a callback, and runs until nothing is left to do.
  template <class Result = absl::Status, class Call>
  Result await(const Call& call) {
    static std::deque<std::optional<Result>> results;  // An answer may come after the return.
    std::optional<Result>* const result = &results.emplace_back();
    call([result](Result answer) { *result = std::move(answer); });
    EXPECT_FALSE(result->has_value()) << "the answer came inside the call";
    loop.run();
    if (result->has_value()) return *std::exchange(*result, std::nullopt);
    if constexpr (std::is_constructible_v<Result, absl::Status>) {
      return absl::AbortedError("no answer");
    } else {
      return {};
    }
  }

  absl::StatusOr<Loaded> start() {
    files = disk.make_file_system(
        [this](Duration, absl::AnyInvocable<void()> work) { loop.post(std::move(work)); });
    options.incarnation = options.incarnation.next();
    journal = std::make_unique<SharedJournal>(
        *files, [this](absl::AnyInvocable<void()> work) { loop.post(std::move(work)); }, options);
    return await<absl::StatusOr<Loaded>>([&](auto done) { journal->load(done); });
  }
  void close() {
    storages.clear();
    journal.reset();
    files.reset();
    loop.drop();
  }
  void cut_power() {
    disk.crash_with([](const std::string&, std::uint64_t) { return false; });
    close();
  }
  Loaded restart() {
    close();
    return value_of(start());
  }

  Storage& storage(std::uint64_t group) {
    if (!storages.contains(group)) storages[group] = journal->open(group).value();
    return *storages[group];
  }
  absl::Status create(std::uint64_t group, GroupPast past = GroupPast::kUnknown) {
    return await([&](auto done) { journal->create(group, past, done); });
  }
  absl::Status remove(std::uint64_t group) {
    storages.erase(group);
    return await([&](auto done) { journal->remove(group, done); });
  }
  // Opens the group anew.
  Loaded load(std::uint64_t group) {
    storages.erase(group);
    return value_of(
        await<absl::StatusOr<Loaded>>([&](auto done) { storage(group).load_in_parts(done); }));
  }
  // The records of a group that load() has just returned, also if they come in parts.
  std::vector<RecordPart> parts_of(std::uint64_t group, const Loaded& loaded) {
    if (!loaded.has_more_records) return {{loaded.records, false, true}};
    std::vector<RecordPart> parts;
    while (parts.empty() || !parts.back().is_last) {
      parts.push_back(await<absl::StatusOr<RecordPart>>([&](auto done) {
                        storage(group).read_records(done);
                      }).value());
    }
    return parts;
  }
  absl::Status write(std::uint64_t group, const WriteBatch& batch) {
    return await([&](auto done) { (void)storage(group).write(batch, done); });
  }
  absl::Status save(std::uint64_t group, const SnapshotPart& part) {
    return await([&](auto done) { storage(group).save(part, done); });
  }
  absl::StatusOr<Payload> read(std::uint64_t group, const SnapshotRange& range) {
    return await<absl::StatusOr<Payload>>([&](auto done) { storage(group).read(range, done); });
  }

  // Creates the groups from `first` on, and writes these records to each.
  void populate(std::uint64_t first, std::uint64_t count, const std::vector<Record>& records) {
    const auto expect_ok = [](const absl::Status& status) { EXPECT_TRUE(status.ok()) << status; };
    const WriteBatch batch = batch_of(records);
    for (std::uint64_t group = first; group < first + count; ++group) {
      journal->create(group, GroupPast::kNone, expect_ok);
    }
    loop.run();
    for (std::uint64_t group = first; group < first + count; ++group) {
      (void)storage(group).write(batch, expect_ok);
    }
    loop.run();
  }
  // Writes an entry, and makes it dead with a snapshot and a checkpoint.
  void churn(std::uint64_t group, std::size_t bytes) {
    ++round_;
    EXPECT_TRUE(write(group, batch_of({accepted(round_, bytes)})).ok());
    EXPECT_TRUE(save(group, snapshot(round_, kSmall)).ok());
    EXPECT_TRUE(write(group, checkpoint_of(round_, {kIdentity})).ok());
  }
  void churn_until_compacted(std::uint64_t group) {
    const std::uint64_t before = journal->status().compactions;
    for (int i = 0; i < 1000 && journal->status().compactions == before; ++i) churn(group, 2000);
    EXPECT_GT(journal->status().compactions, before);
  }

  [[nodiscard]] std::vector<std::string> names(std::string_view prefix) const {
    std::vector<std::string> found = disk.names();
    std::erase_if(found, [prefix](const std::string& name) { return !name.starts_with(prefix); });
    return found;
  }
  // Damages the last place in the segments that holds so many bytes of this letter.
  void rot_entry(char letter, std::size_t count) {
    const std::vector<std::string> segments = names("segment-");
    for (auto name = segments.rbegin(); name != segments.rend(); ++name) {
      const auto place =
          Payload::copy_of(*disk.content(*name)).text().rfind(std::string(count, letter));
      if (place != std::string_view::npos && disk.rot(*name, place)) return;
    }
    ADD_FAILURE() << "no segment has such an entry";
  }

 private:
  static Loaded value_of(absl::StatusOr<Loaded> loaded) {
    EXPECT_TRUE(loaded.ok()) << loaded.status();
    return std::move(loaded).value_or(Loaded{});
  }

  std::uint64_t round_ = 1000;
};

}  // namespace synod::testing
