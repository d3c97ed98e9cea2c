// Passes everything on to a storage and tells the checker what is durable.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include <synod/simulation/checker.hpp>
#include <synod/simulation/timeline.hpp>
#include <synod/storage.hpp>

#include "simulation/checkers/space_watch.hpp"

namespace synod::simulation {

class WatchedStorage final : public Storage {
 public:
  // Receives a moment for each call and each answer; may be null.
  using Tell = std::function<void(Moment)>;

  // Receives the kind of memory that a start found, and whether it has lost entries.
  using OnMemory = std::function<void(MemoryKind, bool)>;

  // Hears what is durable: what the start finds, and what is written later.
  class Listener {
   public:
    virtual ~Listener() = default;
    virtual void on_record(const Record& record, bool is_new) = 0;
    virtual void on_snapshot(RoundNum round) = 0;
    virtual void on_loss() = 0;
  };

  // The references must outlive this object. Votes count for `node`, applies for `process`.
  WatchedStorage(Storage& storage, Checker& checker, SpaceWatch& space, NodeId node, NodeId process,
                 Tell tell, OnMemory on_memory)
      : storage_(storage),
        checker_(checker),
        space_(space),
        node_(node),
        process_(process),
        tell_(std::move(tell)),
        on_memory_(std::move(on_memory)) {}

  // `listener` must live as long as this object is used.
  void listen(Listener& listener) { listener_ = &listener; }
  // `work` runs once the next write is durable.
  void on_first_durable(std::function<void()> work) { on_first_durable_ = std::move(work); }
  // `hear` gets the records of each batch before the storage does.
  void on_write(std::function<void(const std::vector<Record>&)> hear) {
    on_write_ = std::move(hear);
  }

  void load(LoadDone done) override { storage_.load(watched(std::move(done))); }
  void load_in_parts(LoadDone done) override { storage_.load_in_parts(watched(std::move(done))); }
  void read_records(RecordPartDone done) override;
  [[nodiscard]] bool rewind_records() override { return is_rewound_ = storage_.rewind_records(); }
  [[nodiscard]] WriteStart write(const WriteBatch& batch, WriteDone done) override;
  void save(const SnapshotPart& part, WriteDone done) override;
  void read(const SnapshotRange& range, SnapshotReadDone done) override {
    storage_.read(range, std::move(done));
  }
  void hold(const std::set<RoundNum>& rounds) override { storage_.hold(rounds); }
  [[nodiscard]] std::uint64_t size() const override { return storage_.size(); }
  [[nodiscard]] std::optional<std::uint64_t> space_left() override { return storage_.space_left(); }
  void keep_free(std::uint64_t bytes) override { storage_.keep_free(bytes); }
  [[nodiscard]] bool is_nearly_full() const override { return storage_.is_nearly_full(); }
  void mark_durable() override { storage_.mark_durable(); }
  [[nodiscard]] bool scrub(std::uint64_t bytes_max, ScrubDone done) override {
    return storage_.scrub(bytes_max, std::move(done));
  }
  void allow_format(std::uint8_t format) override { storage_.allow_format(format); }
  [[nodiscard]] WriteStatus write_status() const override { return storage_.write_status(); }
  void keep_past(const PastSize& size) override { storage_.keep_past(size); }
  [[nodiscard]] absl::StatusOr<std::vector<PlacedEntry>> read_past(
      RoundNum first, std::uint64_t count_max, const std::function<void()>& on_progress) override {
    return storage_.read_past(first, count_max, on_progress);
  }
  // keep_violation() is not passed on: the checker hears of each violation, and does not forget it.

 private:
  [[nodiscard]] LoadDone watched(LoadDone done);
  // Requires: `loaded` has all records.
  void check_start(const Loaded& loaded);
  void tell_listener(const Loaded& loaded) const;
  void tell_listener(const std::vector<Record>& records, bool are_new) const;
  void written(const WriteBatch& batch);
  void note(const absl::Status& status);
  void begin(const WriteBatch& batch) const;
  void end(const absl::Status& status, std::string_view what) const;
  void tell_saved(const absl::Status& status, RoundNum round) const;

  Storage& storage_;
  Checker& checker_;
  SpaceWatch& space_;
  NodeId node_;
  NodeId process_;
  Incarnation incarnation_;
  Loaded loading_;           // With the parts so far.
  bool is_rewound_ = false;  // The records are those of a running node.
  Tell tell_;
  OnMemory on_memory_;
  Listener* listener_ = nullptr;
  std::function<void()> on_first_durable_;
  std::function<void(const std::vector<Record>&)> on_write_;
  absl::Status failure_;  // The first permanent failure.
};

}  // namespace synod::simulation
