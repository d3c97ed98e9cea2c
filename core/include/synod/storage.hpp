// File: storage.hpp
//
// A node's memory. The journal (synod/journal.hpp) is durable; MemoryStorage keeps nothing.
// docs/how-to/storage.md shows how to write one; the contract test is
// synod/testing/storage_contract.hpp.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/limits.hpp>
#include <synod/record.hpp>
#include <synod/snapshot.hpp>
#include <synod/types.hpp>
#include <synod/write_status.hpp>

namespace synod {

// Begins the note in a directory whose data lives on elsewhere (Storage::keep_violation()).
inline constexpr std::string_view kRetiredNote = "This directory is retired";

// One write: all of it becomes durable, with one sync.
struct WriteBatch {
  std::vector<Record> records;
  // These records and the snapshot of `checkpoint_round` are all that is needed. Once both are
  // durable, every record before them may be removed (H19). Until then a start needs the records
  // before them as well: the snapshot may be saved later, or never.
  bool checkpoint = false;
  RoundNum checkpoint_round;
  SYNOD_PRINTED(records, checkpoint, checkpoint_round);
};

enum class MemoryKind : std::uint8_t {
  kAbsent,   // Nothing was ever written here.
  kIntact,   // Everything that was ever acknowledged is here.
  kDamaged,  // Something that may have been acknowledged is lost: the memory is a new one.
};

struct Loaded {
  MemoryKind memory = MemoryKind::kAbsent;
  // kIntact: the records in order, starting with an IdentityRecord, and the snapshot. kDamaged:
  // only the GenesisRecord, if it is readable, so that the new memory joins the same cluster. The
  // storage has set the rest aside.
  std::vector<Record> records;
  std::optional<SavedSnapshot> snapshot;
  std::string detail;             // A warning for the operator: what was damaged or dropped.
  bool wants_checkpoint = false;  // The records take much more space than they need.
  // kIntact: there are signs that the last writes are lost, although they may have been
  // acknowledged. Every load says so again, until a later write() is durable.
  bool is_doubtful = false;
  // kIntact: the last process closed the storage after its last write, so no write is missing.
  bool was_closed = false;
  // kIntact, and only from load_in_parts(): `records` holds just the identity and the genesis, and
  // read_records() returns all records.
  bool has_more_records = false;
  // With `has_more_records`: the storage has lost entries, and knows which. Every load says so
  // again, until a checkpoint or a snapshot has replaced them.
  std::optional<KnownLoss> loss = std::nullopt;
  // kIntact: something outside the volume proves that no acknowledged write is missing, so the
  // volume was not rolled back. Otherwise the node starts unsure (synod/doubt.hpp). Once a load has
  // lacked the proof, every load must, until a later write() is durable.
  bool is_fresh = false;
  SYNOD_PRINTED(memory, records, snapshot, detail, wants_checkpoint, is_doubtful, was_closed,
                has_more_records, loss, is_fresh);
};

enum class WriteStart : std::uint8_t {
  kWritten,  // It is done, and durable; `done` will not be called.
  kPending,  // `done` will be called, later.
};

using LoadDone = absl::AnyInvocable<void(absl::StatusOr<Loaded>)>;
// Ok: durable. ResourceExhausted: there is no space, nothing was written, try again later, perhaps
// with another batch. Anything else: unknown; the node stops for good, because a second sync that
// succeeds proves nothing (H11).
using WriteDone = absl::AnyInvocable<void(absl::Status)>;
using RecordPartDone = absl::AnyInvocable<void(absl::StatusOr<RecordPart>)>;
using SnapshotReadDone = absl::AnyInvocable<void(absl::StatusOr<Payload>)>;

// The result of one Storage::scrub().
struct Scrubbed {
  std::uint64_t bytes = 0;  // That it read.
  bool is_last = false;     // It has been through everything; the next call begins again.
  std::string damage = {};  // For the operator. Empty if the storage knows of none.
  SYNOD_PRINTED(bytes, is_last, damage);
};
using ScrubDone = absl::AnyInvocable<void(Scrubbed)>;

// How much of the records that checkpoints have replaced a storage should keep for nodes that lag.
struct PastSize {
  std::uint64_t bytes = 0;      // At least so many of the latest ones. 0: none.
  std::uint64_t bytes_max = 0;  // But never more than this.
  SYNOD_PRINTED(bytes, bytes_max);
};

// Called on the node's thread; completions come on it too (through Runtime::post), never inside the
// call that they belong to.
class Storage {
 public:
  virtual ~Storage() = default;
  // The node calls this once, first. All loaded data must be durable before `done` runs.
  virtual void load(LoadDone done) = 0;
  // The node starts one write at a time, and keeps `batch` unchanged until it completes. Unless the
  // memory is intact, the very first record is an IdentityRecord.
  [[nodiscard]] virtual WriteStart write(const WriteBatch& batch, WriteDone done) = 0;
  // Saves the next part of a snapshot. Saves may overlap with writes and reads, but not with each
  // other. Once its last part is saved, the snapshot is durable and replaces any of the same round.
  // The storage may then remove older snapshots, except those that are held. It discards an
  // unfinished snapshot when it reports ResourceExhausted, and when it receives a part at offset 0.
  // To cancel a snapshot, the node saves an empty part at offset 0.
  virtual void save(const SnapshotPart& part, WriteDone done) = 0;
  // Returns exactly the bytes that were saved, or an error if they are gone or damaged. Several
  // reads may be under way; they complete in order. A running node retries its own reads
  // after ResourceExhausted.
  virtual void read(const SnapshotRange& range, SnapshotReadDone done) = 0;
  // Keeps these snapshots until the next call, even if newer ones replace them.
  virtual void hold(const std::set<RoundNum>& rounds) = 0;
  // The approximate size of the storage in bytes.
  [[nodiscard]] virtual std::uint64_t size() const = 0;
  // The free bytes as last measured; empty if unknown. The node calls this up to twice a second,
  // so it must not block.
  [[nodiscard]] virtual std::optional<std::uint64_t> space_left() { return std::nullopt; }
  // The next snapshot may need this many bytes. Until the next call, a write should fail with
  // ResourceExhausted rather than take them: only a snapshot frees records. Called before each
  // write.
  virtual void keep_free(std::uint64_t /*bytes*/) {}
  // If true, the node takes a snapshot early, so that the storage can remove older records.
  [[nodiscard]] virtual bool is_nearly_full() const { return false; }
  // The node calls this within a second after each write, at most once a second. The storage may
  // then note in a second place how far it is durable, so that a start can tell lost records from a
  // torn write (H12). A write may be under way. Must not block.
  virtual void mark_durable() {}
  // The node's data contradicts that of another node, and the node stops. Later loads should fail
  // until a person has looked: a restarted node may not notice the contradiction again. The node
  // destroys the storage soon after this call, without waiting. If `text` begins with kRetiredNote,
  // the reason is that another cluster has replaced the node's.
  virtual void keep_violation(const std::string& /*text*/) {}
  // The node loads through this call. A storage that overrides it can keep the records out of
  // memory: see Loaded::has_more_records.
  virtual void load_in_parts(LoadDone done) { load(std::move(done)); }
  // Returns the next part. The node reads one at a time, and all of them before it writes.
  virtual void read_records(RecordPartDone done) {
    done(absl::UnimplementedError("a storage that sets has_more_records needs read_records()"));
  }
  // Reads about `bytes_max` more of what a start would need, and checks them. The node makes one
  // such call at a time; writes and saves may be under way. After damage, the node saves a snapshot
  // and writes a checkpoint. Every call reports the damage until these have replaced it.
  // False: the storage has no such check, and never calls `done`. The node then checks only the
  // snapshot, with read().
  [[nodiscard]] virtual bool scrub(std::uint64_t /*bytes_max*/, ScrubDone /*done*/) {
    return false;
  }
  // The cluster has reached this format (synod/version.hpp), so no program that lacks it will read
  // the storage again. The node says so within a second after a write. Another may be under way.
  virtual void allow_format(std::uint8_t /*format*/) {}
  // For the node's status. The node calls it after each write, too, so it must be cheap.
  [[nodiscard]] virtual WriteStatus write_status() const { return {}; }

  // A running node needs its records once more, to rebuild a state that has failed. If true,
  // read_records() begins anew, and returns at least all that is durable now; an error there stops
  // nothing. Writes may be under way. If false, the node may need a restart after a skip.
  [[nodiscard]] virtual bool rewind_records() { return false; }

  // Holds until the next call. A node that works calls this once in each Tuning::idle_interval.
  virtual void keep_past(const PastSize& /*size*/) {}
  // For a node that lags: the committed entries from round `first` on, at most `count_max`, without
  // a gap. **Return only what the records prove to be chosen** (H18). Must not block.
  // No entry: the storage is reading. It later calls the last `on_progress` that it was given.
  // NotFound: it lacks that round. ResourceExhausted: it cannot read now. Any other error is
  // damage.
  [[nodiscard]] virtual absl::StatusOr<std::vector<PlacedEntry>> read_past(
      RoundNum /*first*/, std::uint64_t /*count_max*/,
      const std::function<void()>& /*on_progress*/) {
    return absl::NotFoundError("this storage does not read old entries");
  }
};

SYNOD_PRINTS_NAMES(MemoryKind);
SYNOD_PRINTS_NAMES(WriteStart);

}  // namespace synod
