// The state of a shared journal. start.cpp loads it, and shared_log.cpp writes its batches.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <synod/groups/shared_journal.hpp>
#include <synod/journal.hpp>

#include "groups/journal/group_files.hpp"
#include "groups/journal/group_table.hpp"
#include "groups/journal/inventory.hpp"
#include "groups/journal/violations.hpp"

namespace synod::groups::shared_format {

// Gathers items into the batches of the underlying journal, and compacts that. The table holds
// only what is durable.
//
// A compaction begins an epoch with a checkpoint of the underlying journal, copies the live items
// behind it, and then saves that checkpoint's snapshot, the *seal*. Only the seal lets the journal
// remove the earlier epoch, so no crash leaves a part of a group.
//
// Only a whole beginning of the log is ever removed, and a removed group's items are never copied.
// So a start that finds a creation also finds its removal, which need not be kept.
//
// A start that finds holes asks the inventory what they held, mends the groups that have lost
// writes, and then compacts the log.
//
// Work that frees space may use the reserve: first a compaction that is due, and then removals,
// small snapshots, checkpoints, and the writes that these wait for.
class SharedLog : public std::enable_shared_from_this<SharedLog> {
 public:
  using Work = absl::AnyInvocable<void()>;

  struct Request {
    Item item;
    WriteDone done;
    bool frees_space = false;  // It helps a compaction to free some, so it may use the reserve.
    // These two are for a write.
    GroupFacts facts = {};
    StoredGroup* group = nullptr;  // It is not removed during a write.
  };

  // Called inside the log's own work, so it must not close the journal.
  class Watcher {
   public:
    virtual void on_batch_begun() = 0;
    virtual void on_batch_ended() = 0;  // Also if it has failed.
    virtual void on_failure(const absl::Status& failure) = 0;

   protected:
    ~Watcher() = default;
  };

  SharedLog(FileSystem& files, SharedJournal::Post post, const SharedJournalOptions& options);
  ~SharedLog() { update_inventory(); }
  SharedLog(const SharedLog&) = delete;
  SharedLog& operator=(const SharedLog&) = delete;

  void load(LoadDone done);
  [[nodiscard]] std::uint64_t take_number() { return ++last_number_; }
  void watch(Watcher* watcher) { watcher_ = watcher; }
  // Writes the item with the next batch, and applies it to the table.
  void submit(Request&& request);
  // No further request is at hand, so those that wait need not wait for a post.
  void begin_batch();
  // A snapshot has its file. That may make a compaction due.
  void note_saved(StoredGroup& group, const SavedSnapshot& large);
  void mark_durable();
  // Does nothing if an earlier call covers this batch, which counts as status().batches does.
  void mark_durable(std::uint64_t batch);
  // Damage in the journal starts a compaction, if `may_compact` is null or agrees.
  void scrub(std::uint64_t bytes_max, ScrubDone done, std::function<bool()> may_compact = nullptr);
  void keep_free(StoredGroup& group, std::uint64_t bytes);
  void fail(const absl::Status& status);

  // Drops the work if the journal closes first.
  void post(Work work);
  // Posts the work once the group has no write or save under way.
  void when_settled(StoredGroup& group, Work work);
  void end_operation(StoredGroup& group);
  // Makes the object if the group has none.
  GroupFiles& files_of(StoredGroup& group);
  // Removes the files that newer snapshots have replaced.
  static void remove_old_files(StoredGroup& group);

  [[nodiscard]] GroupTable& table();
  [[nodiscard]] std::set<std::uint64_t>& being_created() { return being_created_; }
  [[nodiscard]] Violations& violations() { return violations_; }
  [[nodiscard]] Journal& journal() { return journal_; }
  [[nodiscard]] const SharedJournalOptions& options() const { return options_; }
  [[nodiscard]] const JournalHeader& header() const { return header_; }
  [[nodiscard]] const absl::Status& failure() const { return failure_; }
  [[nodiscard]] bool is_nearly_full() const { return is_short_ || journal_.is_nearly_full(); }
  [[nodiscard]] std::uint64_t batches() const { return counts_.batches; }
  [[nodiscard]] SharedJournalStatus status() const;

  // A callback that does nothing once the journal is closed.
  template <class Callback>
  auto guarded(Callback callback) {
    return [weak = weak_from_this(), callback = std::move(callback)](auto&&... result) mutable {
      if (const auto self = weak.lock()) callback(std::forward<decltype(result)>(result)...);
    };
  }

 private:
  // One batch, and what holds once it is durable.
  struct Batch {
    WriteBatch records;
    std::vector<Request> requests;
    JournalHeader header;
    CopyCursor cursor;
    std::uint64_t request_bytes = 0;
    std::uint64_t copied_bytes = 0;
    bool uses_reserve = false;
  };

  [[nodiscard]] absl::Status recover(Loaded& loaded, const InventorySearch& search);
  void open_files(const std::vector<std::string>& names, Loaded loaded, LoadDone done);
  void refuse_lost_copies(const std::vector<std::string>& names, LoadDone done);
  [[nodiscard]] absl::Status take_files(const Loaded& loaded);
  void mend_groups(Loaded loaded, LoadDone done);
  [[nodiscard]] std::vector<Item> plan_mending();
  void end_load();

  void schedule();
  void proceed();
  void refuse_requests();
  void take_requests(Batch& batch, bool only_freeing);
  void write(Batch batch, bool copies);
  void on_written(const absl::Status& status);
  void on_durable(Batch& batch);
  void apply(Request& request);
  void on_no_space(Batch& batch);
  void seal();
  void update_inventory();
  [[nodiscard]] bool is_compacting() const { return sealed_ < header_.epoch; }
  [[nodiscard]] bool is_compaction_due() const;
  [[nodiscard]] std::uint64_t reserve() const;
  [[nodiscard]] std::uint64_t reserve_for_seal() const;
  void measure_space_wanted();

  FileSystem& files_;
  SharedJournal::Post post_;
  const SharedJournalOptions options_;
  GroupTable table_;
  std::set<std::uint64_t> being_created_;
  Violations violations_{files_};
  std::shared_ptr<Inventory> inventory_ =
      std::make_shared<Inventory>(files_, options_.journal.segment_bytes / 4);
  journal_format::ChainLink link_;  // The last batch that the table has.
  // During a start after damage: the rounds of the small snapshots that the groups should have.
  std::map<std::uint64_t, RoundNum> listed_snapshots_;
  Watcher* watcher_ = nullptr;
  bool is_loaded_ = false;
  absl::Status failure_;  // The first failure, which is permanent.
  Incarnation incarnation_;
  bool has_identity_ = false;  // The underlying journal has its first batch.
  std::uint64_t last_number_ = 0;
  JournalHeader header_;
  bool is_header_due_ = true;

  std::vector<Request> queue_;
  std::optional<Batch> batch_;  // Under way.
  bool is_scheduled_ = false;
  std::uint64_t marked_ = 0;  // The last batch for which mark_durable() was called.

  CopyCursor cursor_;
  std::uint64_t sealed_ = 0;  // The last epoch that has its seal.
  bool is_sealing_ = false;
  bool wants_compaction_ = false;  // Whatever the sizes are.
  std::uint64_t epoch_bytes_ = 0;  // What the current epoch takes, live or dead.

  bool is_short_ = false;    // A batch found no space, and no ordinary one has found any since.
  bool is_stalled_ = false;  // Even the reserve was too small. The next call tries again.
  std::uint64_t space_wanted_ = 0;  // At least what any one group wants for a file.

  SharedJournalStatus counts_;
  Journal journal_;  // Last, because it points to the batch.
};

}  // namespace synod::groups::shared_format
