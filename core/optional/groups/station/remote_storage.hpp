// A group's storage in a shared journal that works on another strand than the group's node.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include <synod/storage.hpp>

#include "groups/station/station.hpp"
#include "groups/station/station_inbox.hpp"
#include "host/shared/node_task.hpp"
#include "node/storage/self_marking_storage.hpp"

namespace synod::groups {

// Passes each call to the station's strand, in order, and its completion back. The end of a write
// may overtake other completions, or fall behind them. Functions that answer at once give the
// values as of the last completion. The station marks and scrubs by itself.
class RemoteStorage final : public SelfMarkingStorage {
 public:
  // Any thread may copy it, also after the station's end.
  struct Route {
    std::weak_ptr<JournalStation> station;
    std::shared_ptr<StationInbox> inbox;
    GroupId group;
    bool is_founded = true;  // As in GroupStorages::of().
  };

  RemoteStorage(Route route, NodeTask::Way to_node);
  ~RemoteStorage() override;
  RemoteStorage(const RemoteStorage&) = delete;
  RemoteStorage& operator=(const RemoteStorage&) = delete;

  void load(LoadDone done) override { open_and(&Storage::load, std::move(done)); }
  void load_in_parts(LoadDone done) override { open_and(&Storage::load_in_parts, std::move(done)); }
  void read_records(RecordPartDone done) override;
  [[nodiscard]] bool rewind_records() override { return true; }
  [[nodiscard]] WriteStart write(const WriteBatch& batch, WriteDone done) override;
  void save(const SnapshotPart& part, WriteDone done) override;
  void read(const SnapshotRange& range, SnapshotReadDone done) override;
  void hold(const std::set<RoundNum>& rounds) override;
  void keep_free(std::uint64_t bytes) override { free_bytes_wanted_ = bytes; }
  void keep_violation(const std::string& text) override;

  [[nodiscard]] std::uint64_t size() const override { return gauges_.size; }
  [[nodiscard]] std::optional<std::uint64_t> space_left() override { return gauges_.space_left; }
  [[nodiscard]] bool is_nearly_full() const override { return gauges_.is_nearly_full; }
  [[nodiscard]] WriteStatus write_status() const override { return gauges_.write_status; }

 private:
  struct Gauges {
    std::uint64_t size = 0;
    std::optional<std::uint64_t> space_left = std::nullopt;
    bool is_nearly_full = false;
    WriteStatus write_status = {};
  };
  struct Channel;

  void open_and(void (Storage::*load_by)(LoadDone), LoadDone done);
  // Calls `work(Storage&)` on the station's strand, unless the storage has failed to open.
  template <class Work>
  void tell(Work work);
  // A completion for the station's strand, which calls `done` here if this object still lives.
  template <class Result>
  [[nodiscard]] auto reply_to(absl::AnyInvocable<void(Result)> done);

  std::shared_ptr<Channel> channel_;
  std::shared_ptr<StationInbox> inbox_;
  Gauges gauges_;
  WriteDone written_;
  std::uint64_t free_bytes_wanted_ = 0;
};

}  // namespace synod::groups
