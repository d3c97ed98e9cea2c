// A shared journal at work, for nodes on other strands. It needs no Asio.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <synod/groups/shared_journal.hpp>
#include <synod/groups/storage_hooks.hpp>
#include <synod/runtime.hpp>

#include "groups/journal/group_storage.hpp"
#include "groups/journal/shared_log.hpp"
#include "groups/journal/shared_scrubber.hpp"
#include "groups/journal/stored_records.hpp"
#include "groups/station/station_inbox.hpp"

namespace synod::groups {

// Does once for all groups what a node does for a journal of its own: it paces the marks, scrubs,
// and watches the time and the space that writes take. It also bounds the journal's memory.
//
// Make it with std::make_shared, and use and destroy it on the strand of its runtime. Each open
// storage keeps it alive.
class JournalStation final : public std::enable_shared_from_this<JournalStation>,
                             private shared_format::SharedLog::Watcher,
                             private shared_format::SharedScrubber::Driver {
 public:
  // Runs the work on one strand, never inside the call. Any thread may call it, at any time.
  using Post = StationInbox::Post;
  using ListDone = absl::AnyInvocable<void(absl::StatusOr<std::vector<GroupId>>)>;
  using OpenDone =
      absl::AnyInvocable<void(absl::StatusOr<std::unique_ptr<shared_format::GroupStorage>>)>;

  // `post` and the completions of `files` reach the strand of `runtime`. `name` is for messages.
  JournalStation(std::unique_ptr<Runtime> runtime, std::unique_ptr<FileSystem> files, Post post,
                 const SharedJournalOptions& options, std::string name);
  ~JournalStation();
  JournalStation(const JournalStation&) = delete;
  JournalStation& operator=(const JournalStation&) = delete;

  // These are those of GroupStorages. The functions below load() require that it has succeeded.
  void attach(StorageHooks hooks) { hooks_ = std::move(hooks); }
  [[nodiscard]] StorageStatus status() const;
  void load(ListDone done);
  void erase(GroupId group, WriteDone done);
  [[nodiscard]] bool has_violation(GroupId group) const;
  // As records_in().
  [[nodiscard]] std::optional<StoredRecords> records_of(GroupId group) const;
  // For a node on the strand of `post_to_node`. Its load creates the group if there is none.
  [[nodiscard]] std::unique_ptr<Storage> storage(GroupId group, bool is_founded, Post post_to_node);

  // The way to this strand for a RemoteStorage.
  [[nodiscard]] const std::shared_ptr<StationInbox>& inbox() const { return inbox_; }

  // For RemoteStorage. It waits for an erase() of the group that is under way.
  void open(GroupId group, bool is_founded, OpenDone done);
  // As measured after a recent batch. Each measurement is a system call.
  [[nodiscard]] std::optional<std::uint64_t> space_left() const { return disk_.space_left; }

 private:
  void on_batch_begun() override;
  void on_batch_ended() override;
  void on_failure(const absl::Status& failure) override;
  void arm() override;
  void log(LogLevel level, std::string text) override;

  // Runs `work` when the group has no creation or removal under way.
  void when_steady(GroupId group, absl::AnyInvocable<void()> work);
  void end_change(GroupId group);
  void open_listed(GroupId group, OpenDone done);
  void bound_memory(Timestamp now);
  void shrink_idle_groups();
  void set_hang(bool hangs);
  [[nodiscard]] Timestamp hangs_at() const;
  void on_wake();

  std::unique_ptr<Runtime> runtime_;
  std::unique_ptr<FileSystem> files_;
  const Post post_;
  const std::string name_;
  StorageHooks hooks_;
  SharedJournal journal_;
  shared_format::SharedLog& log_;
  const std::shared_ptr<StationInbox> inbox_;
  shared_format::SharedScrubber scrubber_{log_, hooks_, *runtime_, *this};
  bool is_loaded_ = false;
  std::map<GroupId, std::vector<absl::AnyInvocable<void()>>>
      changing_;  // With the work that waits.

  Timestamp began_at_ = Timestamp::max();  // Of the batch that is under way.
  Timestamp mark_at_ = Timestamp::max();
  Timestamp measure_at_;
  bool hangs_ = false;
  DiskStatus disk_;
  // It chooses groups for snapshots again at this time, or when the memory has grown so far.
  Timestamp choose_at_;
  std::uint64_t choose_above_ = 0;
  std::uint64_t copied_epoch_ = 0;   // As the journal's header had it when `idle_` was chosen.
  std::vector<std::uint64_t> idle_;  // These groups are still to be asked for a snapshot.
};

}  // namespace synod::groups
