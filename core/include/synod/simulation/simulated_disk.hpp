// File: simulated_disk.hpp
//
// A disk in memory with realistic faults: it loses unsynced data, tears writes, rots, fills up,
// stalls and fails. Deterministic: all chance comes from a Prng, all time from a scheduler.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/functional/function_ref.h>

#include <synod/bytes.hpp>
#include <synod/file_system.hpp>
#include <synod/prng.hpp>
#include <synod/types.hpp>

namespace synod {

// The disk's faults. The caller may change them at any time; each operation checks when it runs.
struct DiskFaults {
  // How many of the next operations of each kind fail without effect. "Open" means create().
  std::uint64_t read_errors = 0;
  std::uint64_t write_errors = 0;
  std::uint64_t open_errors = 0;
  std::uint64_t rename_errors = 0;
  // How many of the next syncs fail. No later sync saves their data, although reads still return it
  // until the power fails.
  std::uint64_t sync_errors = 0;
  std::optional<std::uint64_t> capacity = std::nullopt;  // Bytes of all files together.
  // Overwriting needs free space too, as on btrfs and thin volumes. If there is none, the write
  // fails half-way or at its end.
  bool copies_on_write = false;
  bool hung = false;                 // No operation completes until wake().
  Duration delay_min = Duration(0);  // Of each operation.
  Duration delay_max = Duration(0);
  // When the power fails: whether any subset of the writes that were not synced may survive (else
  // those before some moment do), and whether one of them may survive in part.
  bool reorders = true;
  bool tears = true;
  // A write that survives in part may ruin any sector that it touches, also the bytes beside it.
  bool ruins_sectors = false;
  // The errors of `read_errors` look like those of unreadable sectors, although they pass.
  bool read_errors_are_eio = false;
};
inline constexpr std::uint64_t kForGood = ~std::uint64_t{0};  // For the numbers of errors.

// Counts the faults that occurred.
struct DiskCounts {
  std::uint64_t operations = 0;  // Completed.
  std::uint64_t read_errors = 0;
  std::uint64_t write_errors = 0;
  std::uint64_t open_errors = 0;
  std::uint64_t rename_errors = 0;
  std::uint64_t sync_errors = 0;
  std::uint64_t refused = 0;      // For want of space.
  std::uint64_t misread = 0;      // Reads that returned wrong data.
  std::uint64_t lost_writes = 0;  // Unsynced writes that a power failure lost.
  std::uint64_t torn_writes = 0;  // Writes that survived in part.
  std::uint64_t changes = 0;      // Of existing files, by rot(), overwrite() and put().
  std::uint64_t bytes_read = 0;
  SYNOD_PRINTED(operations, read_errors, write_errors, open_errors, rename_errors, sync_errors,
                refused, misread, lost_writes, torn_writes, changes, bytes_read);
};

// Where a trap springs: before the operation, in the middle of it, or after it but before its
// completion is reported.
enum class TrapMoment : std::uint8_t { kBefore, kWithin, kAfter };

// Outlives the nodes that use it and holds what survives them: for each file its durable content
// and the writes that are not synced yet. Creating, renaming and removing are durable when they
// complete.
class SimulatedDisk {
 public:
  // Runs `work` on the node's thread after `delay`, never inside the call. After the node's death
  // it may run it or drop it.
  using Schedule = absl::AnyInvocable<void(Duration delay, absl::AnyInvocable<void()> work)>;
  // Whether one byte that was written and not synced survives. Asked in the order of the writes,
  // and in each by ascending offset.
  using Survives = absl::FunctionRef<bool(const std::string& name, std::uint64_t offset)>;

  explicit SimulatedDisk(Prng prng);
  ~SimulatedDisk();
  SimulatedDisk(const SimulatedDisk&) = delete;
  SimulatedDisk& operator=(const SimulatedDisk&) = delete;

  // For one life of one node. The disk must outlive it. If it is destroyed without a crash, it
  // first finishes the queued operations, as a process does that ends by itself, but reports no
  // completion.
  [[nodiscard]] std::unique_ptr<FileSystem> make_file_system(Schedule schedule);

  // The process dies (kill -9). Queued operations never run, and the current one may be half done.
  // Written data survives. Existing file systems complete no more operations.
  void kill(Prng& prng);
  // As kill(), but the power fails too. Unsynced data survives at random: whole writes, halves,
  // pages, sectors or single bytes. Lost bytes revert to their old value, or to zero. See
  // DiskFaults::reorders and tears.
  void crash(Prng& prng);
  // As crash(), but `survives` decides.
  void crash_with(Survives survives);

  [[nodiscard]] DiskFaults& faults() { return faults_; }
  [[nodiscard]] const DiskCounts& counts() const { return counts_; }
  // Halts the node's disk activity at the `operations`-th operation from now (1: the next). The
  // disk then calls `sprung` inside that operation; `sprung` must arrange to end the node's life
  // later. An earlier end of that life removes the trap, and so does passing 0.
  void set_trap(std::uint64_t operations, TrapMoment moment, absl::AnyInvocable<void()> sprung);
  // Resumes hung operations.
  void wake();
  // Permanently flips at least one bit of a byte. Returns false if there is no such byte.
  bool rot(const std::string& name, std::uint64_t offset);
  // Replaces bytes of a file, for good: for writes that went astray. Requires: they are in the
  // file.
  void overwrite(const std::string& name, std::uint64_t offset, std::span<const std::byte> bytes);
  // Every read of the sector around `offset` fails, as with EIO, and so does a change of a part of
  // it. That lasts until the whole sector is written, or rot() or overwrite() touch it. The content
  // stays. Requires: the file exists.
  void make_unreadable(const std::string& name, std::uint64_t offset);
  // Whether a read of these bytes would meet such a sector. Requires: the file exists.
  [[nodiscard]] bool is_unreadable(const std::string& name, std::uint64_t offset,
                                   std::uint64_t size) const;
  // The next read of `name` returns these bytes, even after a restart; later reads are correct.
  // Applies to one file at a time. become() and roll_back() cancel it.
  void misread(const std::string& name, Bytes bytes) { misread_ = {name, std::move(bytes)}; }
  [[nodiscard]] bool will_misread() const { return !misread_.first.empty(); }
  // The last writes to a file that were synced, the latest last, and what they replaced.
  struct PastWrite {
    std::uint64_t offset = 0;
    Bytes before;
  };
  [[nodiscard]] const std::deque<PastWrite>& past_writes(const std::string& name) const;
  // Sets every byte to what `content` holds, durably; for tests that need a certain disk.
  void put(const std::string& name, Bytes content);
  // The files' durable content, without unsynced writes.
  using Image = std::map<std::string, Bytes>;
  [[nodiscard]] Image image() const;
  // Replaces all files by new ones, like a copy or a restored backup. Requires: no node uses the
  // disk.
  void become(const Image& image);
  // As image(), with the files' identities.
  struct VolumeFile {
    Bytes content;
    FileIdentity identity;
  };
  using Volume = std::map<std::string, VolumeFile>;
  [[nodiscard]] Volume volume() const;
  // Restores the same files, like a snapshot of a volume or of a machine. Requires: no node uses
  // the disk.
  void roll_back(const Volume& volume);
  // Sets whether the disk reports file identities.
  void tell_identities(bool tells) { tells_identities_ = tells; }
  // Sets the size of a sector, 512 at first. With 0 the disk does not tell it. Requires: no node
  // uses the disk.
  void set_sector_bytes(std::uint32_t bytes) { sector_bytes_ = bytes; }
  [[nodiscard]] std::uint32_t sector_bytes() const { return sector_bytes_; }
  // The file as a reader would see it now; null if it does not exist.
  [[nodiscard]] const Bytes* content(const std::string& name) const;
  [[nodiscard]] std::vector<std::string> names() const;
  [[nodiscard]] std::uint64_t used() const;
  // No operation runs or waits.
  [[nodiscard]] bool is_idle() const;
  // Written, not synced yet.
  [[nodiscard]] std::uint64_t unsynced_bytes() const;
  // Syncs that were asked for, also those that failed: for tests that count them.
  [[nodiscard]] std::uint64_t syncs() const { return syncs_; }

 private:
  class Handle;
  struct Unsynced {
    std::uint64_t offset = 0;
    Bytes bytes;
    bool given_up = false;  // A sync of it failed: no later one saves it.
  };
  struct File {
    Bytes durable;
    Bytes visible;
    std::vector<Unsynced> unsynced;
    std::deque<PastWrite> past;
    FileIdentity identity;
    std::set<std::uint64_t> unreadable;  // The numbers of the sectors.
  };
  struct Trap {
    std::uint64_t operations = 0;  // Left; 0: no trap is set.
    TrapMoment moment = TrapMoment::kBefore;
    absl::AnyInvocable<void()> sprung;
  };

  File& make(const std::string& name, Bytes content);
  void end_lives(Prng* prng);
  [[nodiscard]] std::uint64_t sector_at(std::uint64_t offset) const;
  // Whether a sector begins before `offset`, goes on there, and is unreadable.
  [[nodiscard]] bool splits_unreadable(const File& file, std::uint64_t offset) const;
  void make_readable(File& file, std::uint64_t offset, std::uint64_t size) const;
  static void remember(File& file, const Unsynced& synced);
  static void show_what_is_durable(File& file);
  void lose_power(Survives survives);
  void lose_power(Prng& prng);
  void ruin_a_sector(File& file, const Unsynced& torn, Prng& prng) const;

  Prng prng_;
  DiskFaults faults_;
  DiskCounts counts_;
  Trap trap_;
  std::pair<std::string, Bytes> misread_;
  std::map<std::string, File> files_;
  std::vector<Handle*> handles_;  // The live file systems.
  std::uint64_t syncs_ = 0;
  std::uint64_t born_first_;
  std::uint64_t files_made_ = 0;
  bool tells_identities_ = true;
  std::uint32_t sector_bytes_ = 512;
  std::uint64_t written_bytes_ = 0;
  // A power failure clears it.
  FileSystem::OutsideMark outside_mark_ = std::make_shared<std::atomic<std::uint64_t>>();
};

SYNOD_PRINTS_NAMES(TrapMoment);

}  // namespace synod
