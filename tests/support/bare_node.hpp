// A replica without a runner, and a disk in memory that works only when it is told to.
#pragma once

#include <algorithm>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/replica.hpp>

#include "support/last_checkpoint.hpp"
#include "support/snapshot_reads.hpp"

namespace synod::testing {

inline std::optional<LoadedSnapshot> load_snapshot(const SnapshotPtr& snapshot,
                                                   StateMachine& state) {
  if (snapshot == nullptr) return std::nullopt;
  SnapshotLoader loader(state, {snapshot->round, snapshot->bytes.size()});
  loader.add(snapshot->bytes);
  return loader.loaded();
}

// Does what protocol::Output asks of a storage. Its user decides when, and carries the messages.
// Writes become durable whole and in order.
class BareNode {
 public:
  struct Write {
    std::vector<Record> records = {};
    std::vector<Outgoing> after = {};  // May leave once it is durable.
    std::uint64_t sequence = 0;        // 0: the replica is not told.
    std::optional<RoundNum> checkpoint = std::nullopt;
  };

  // With what the disk holds.
  void start(const ReplicaOptions& options, StateMachine& state, Voter& voter, Timestamp now) {
    replica = std::make_unique<protocol::Replica>(
        options, state, voter, protocol::Recovered{disk, load_snapshot(snapshots.newest(), state)},
        now);
  }
  // Loses what is not durable.
  void crash() {
    replica.reset();
    pending_ = {};
  }
  // Loses the disk as well.
  void wipe() { *this = {}; }

  // Takes the replica's output, and keeps its lazy records and its work on snapshots. The caller
  // passes it on to queue().
  void take(protocol::Output& output) {
    replica->take_output(output);
    add(output.lazy_records, pending_.lazy);
    pending_.lazy_by = std::min(pending_.lazy_by, output.write_lazy_by);
    pending_.sequence = output.sequence;
    add(output.snapshot_reads, pending_.reads);
    if (output.snapshot_part.has_value()) pending_.part = output.snapshot_part;
    snapshots.hold(output.held_snapshot ? std::set{*output.held_snapshot} : std::set<RoundNum>());
  }
  // Queues the records of `output` and the messages that wait for them. Lazy records go with other
  // records, or if `lazy_are_due`. Returns the write; null if none is needed.
  const Write* queue(const protocol::Output& output, bool lazy_are_due) {
    const bool syncs = !output.records.empty() || (lazy_are_due && has_lazy());
    if (!syncs && output.after_records.empty()) return nullptr;
    // What comes before a checkpoint is no part of it.
    if (output.checkpoint && has_lazy()) pending_.writes.push_back({.records = take_lazy()});
    Write write{.after = output.after_records};
    if (syncs) {
      write.records = take_lazy();
      add(output.records, write.records);
      write.sequence = pending_.sequence;
    }
    if (output.checkpoint) write.checkpoint = output.checkpoint_round;
    return &pending_.writes.emplace_back(std::move(write));
  }
  // Makes the oldest write durable, shows it to `on_durable`, and then tells the replica. False if
  // there is none.
  bool finish_write(Timestamp now, absl::FunctionRef<void(Write&)> on_durable) {
    if (!has_writes()) return false;
    Write write = std::move(pending_.writes.front());
    pending_.writes.pop_front();
    if (write.checkpoint.has_value()) checkpoint.begin(*write.checkpoint, disk);
    add(write.records, disk);
    on_durable(write);
    if (write.sequence != 0) replica->step(now, protocol::Written{write.sequence});
    return true;
  }
  // False if there were none.
  bool answer_reads(Timestamp now) {
    const std::vector<protocol::SnapshotRead> reads = std::exchange(pending_.reads, {});
    for (const protocol::SnapshotRead& read : reads) replica->step(now, answered(read, snapshots));
    return !reads.empty();
  }
  // Requires: there is a part().
  void save_part(Timestamp now) {
    const SnapshotPart saved = *std::exchange(pending_.part, std::nullopt);
    snapshots.save(saved);
    if (saved.is_last) checkpoint.save(saved.round, disk);
    replica->step(now, protocol::PartSaved{});
  }

  [[nodiscard]] bool has_writes() const { return !pending_.writes.empty(); }
  [[nodiscard]] bool has_lazy() const { return !pending_.lazy.empty(); }
  // When the replica wants its lazy records written.
  [[nodiscard]] Timestamp lazy_by() const { return pending_.lazy_by; }
  // The part of a snapshot that waits to be saved.
  [[nodiscard]] const std::optional<SnapshotPart>& part() const { return pending_.part; }
  // That it says it belongs to: `name` until it knows a founded one. Requires: it is up.
  [[nodiscard]] ClusterId cluster_or(ClusterId name) const {
    const ClusterId founded = replica->view().cluster_id;
    return founded != ClusterId() ? founded : name;
  }

  std::unique_ptr<protocol::Replica> replica;  // Null while it is down.
  // What is durable. A test may change it between two lives.
  std::vector<Record> disk;
  MemorySnapshots snapshots;
  LastCheckpoint checkpoint;

 private:
  // What a crash loses.
  struct Pending {
    std::deque<Write> writes;
    std::vector<Record> lazy;
    Timestamp lazy_by = Timestamp::max();
    std::uint64_t sequence = 0;  // Of the last record that was taken.
    std::optional<SnapshotPart> part;
    std::vector<protocol::SnapshotRead> reads;
  };

  template <class Element>
  static void add(const std::vector<Element>& from, std::vector<Element>& to) {
    to.insert(to.end(), from.begin(), from.end());
  }
  std::vector<Record> take_lazy() {
    pending_.lazy_by = Timestamp::max();
    return std::exchange(pending_.lazy, {});
  }

  Pending pending_;
};

}  // namespace synod::testing
