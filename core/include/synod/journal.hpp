// File: journal.hpp
//
// The durable Storage: numbered segments of checksummed, chained batches, over a FileSystem. It has
// no thread and no clock; the file system's completions drive it.
//
// Each batch takes one write and one sync, and the journal writes batch k+1 only after batch k is
// synced. So a sound header of batch k+1 proves that batch k was durable. For the last batch, which
// no header follows, the file `mark` proves it. The journal writes and syncs that file when it
// opens, begins a segment or closes, and in mark_durable(). A bad batch at or below the mark, or
// before the header of a later batch, is therefore damage. Any other bad batch is the torn end of a
// write that was never acknowledged (H12). One case remains: if the disk loses the batches after
// the mark, those of the last second before a crash, they look like a torn write. load()
// then reports Loaded::is_doubtful, unless the loss has left only zeros or what was there before.
//
// Nothing inside a volume shows that it was rolled back. So the journal also notes each durable
// batch in FileSystem::OutsideMark, and load() reports Loaded::is_fresh only if it ends there.
//
// After allow_format(), a batch fills whole sectors, and the journal reuses its segments (ADR 60).
//
// docs/formats/journal.md shows the files byte by byte; docs/how-to/disks.md says how to use it.
#pragma once

#include <cstdint>
#include <memory>

#include <synod/file_system.hpp>
#include <synod/storage.hpp>
#include <synod/types.hpp>

namespace synod {

namespace journal_format {
class Custodian;
class LossFinder;
struct ChainLink;
}  // namespace journal_format

// What the journal does at a start if its segments are copies: made by cp or rsync, or restored
// from a backup. A copy may lack what the node did after it was made (H25).
enum class Copies : std::uint8_t {
  kMayBeOld,  // The node begins a new memory, as after damage.
  kTrusted,   // The journal does not check. For file systems that change the identity of a file.
};

struct JournalOptions {
  // Required. The journal's owner: the digest of the cluster's name, and the node. The journal
  // refuses any other owner's directory.
  ClusterId cluster = {};
  NodeId node = {};  // Required. The owner's id.
  // Space reserved at a time; a batch that is larger gets a segment of its own size. At least 4096.
  std::uint64_t segment_bytes = 16u << 20;
  // By default a copied journal is not trusted, and the node starts with a new memory.
  Copies copies = Copies::kMayBeOld;
  // So many replaced segments may wait to be used again. With 0, the journal deletes them all.
  std::uint32_t spare_segments_max = 8;
};

// Called on the node's thread. Requires: no other FileSystem user in the same directory.
//
// load() fails with FailedPrecondition, and changes nothing, if another process, node or cluster
// owns the directory, or if it has another format. A failed read is an error too, but damage is
// not: the journal renames all files to `damaged-<n>-<name>`, and reports damage until the first
// write. It treats a copy the same way, with the names `copied-<n>-<name>`. If you know that the
// copy is current, restore it with `synod-journal adopt`. A sector that the disk cannot read, again
// and again while it reads others, is damage. More than 1 MiB of such sectors is an error.
//
// write() fails with ResourceExhausted only if the journal cannot reserve a new segment. Any other
// failure is permanent: every later write and save fails with it.
class Journal : public Storage {
 public:
  // `files` must outlive the journal.
  Journal(FileSystem& files, JournalOptions options);
  // Queues the mark of the last batch, if no write is under way. Drops pending completions.
  ~Journal() override;
  Journal(const Journal&) = delete;
  Journal& operator=(const Journal&) = delete;

  void load(LoadDone done) override;
  // Requires: the first record of all, and of each checkpoint, is an IdentityRecord.
  [[nodiscard]] WriteStart write(const WriteBatch& batch, WriteDone done) override;
  void save(const SnapshotPart& part, WriteDone done) override;
  void read(const SnapshotRange& range, SnapshotReadDone done) override;
  void hold(const std::set<RoundNum>& rounds) override;
  [[nodiscard]] std::uint64_t size() const override;
  [[nodiscard]] std::optional<std::uint64_t> space_left() override;
  void keep_free(std::uint64_t bytes) override;
  [[nodiscard]] bool is_nearly_full() const override;
  void mark_durable() override;
  void keep_violation(const std::string& text) override;
  // Checks the mark, the segments and the newest snapshot. Writes a damaged mark anew.
  [[nodiscard]] bool scrub(std::uint64_t bytes_max, ScrubDone done) override;
  // For a class that derives from Journal this calls load(), which that class may have overridden.
  void load_in_parts(LoadDone done) override;
  void read_records(RecordPartDone done) override;
  [[nodiscard]] bool rewind_records() override;
  void allow_format(std::uint8_t format) override;
  [[nodiscard]] WriteStatus write_status() const override;
  // Keeps at most a quarter of the disk's free space. For a class that derives from Journal this
  // does nothing, because that class may change the records on their way.
  void keep_past(const PastSize& size) override;
  [[nodiscard]] absl::StatusOr<std::vector<PlacedEntry>> read_past(
      RoundNum first, std::uint64_t count_max, const std::function<void()>& on_progress) override;
  // Not for applications: they use synod/feed.hpp. Requires: the journal is not loaded yet.
  void entrust(std::shared_ptr<journal_format::Custodian> custodian);
  // Not for applications. As load(), but it keeps a damaged journal if `finder` can tell what is
  // lost. It then sets Loaded::loss, and returns the records that are left.
  void load_with(std::shared_ptr<journal_format::LossFinder> finder, LoadDone done);
  // Not for applications: the last durable batch.
  [[nodiscard]] journal_format::ChainLink last_link() const;

 protected:
  // What load_in_parts() does for a plain Journal. Unlike load(), it keeps a damaged journal if it
  // can tell what is lost (Loaded::loss). A derived class must call it in its load_in_parts().
  // Otherwise the node starts empty after any damage, and a start holds all records in memory,
  // where very small ones can need more than 16 times their space on disk.
  void open_for_parts(LoadDone done);
  // What keep_past() does for a plain Journal. Requires: the class writes the records as they are.
  void keep_past_records(const PastSize& size);

 private:
  class Implementation;
  std::shared_ptr<Implementation> implementation_;
};

SYNOD_PRINTS_NAMES(Copies);

}  // namespace synod
