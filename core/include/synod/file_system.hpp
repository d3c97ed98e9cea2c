// File: file_system.hpp
//
// The journal's asynchronous interface to the disk. The POSIX implementation owns a thread. The
// simulated one injects torn writes, corruption, full disks and stalls.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>
#include <absl/strings/cord.h>

#include <synod/bytes.hpp>
#include <synod/write_status.hpp>

namespace synod {

// Identifies a file. A rename or a move keeps the identity; a copy gets a new one. All 0 if the
// file system cannot tell.
struct FileIdentity {
  std::uint64_t number = 0;  // The inode number; 0 if a remount may change it.
  std::uint64_t born = 0;    // When the file was made, in nanoseconds since 1970.
  // The file system has lost the birth time in a power failure, so `born` means nothing. The
  // journal does not store this.
  bool has_lost_birth = false;
  // A hard link gives it another name, so the journal does not reuse it. This is not stored either.
  bool has_other_name = false;
  friend bool operator==(const FileIdentity&, const FileIdentity&) = default;
  static auto fields(auto& f) { return std::tie(f.number, f.born); }
  SYNOD_PRINTED(number, born, has_lost_birth, has_other_name);
};

// The error of a read that the disk has tried and failed (EIO), which is how disks, btrfs and ZFS
// report damage. A start reads around such a sector. Any other error of a read ends the start.
[[nodiscard]] inline absl::Status unreadable_error(const std::string& text) {
  absl::Status status = absl::UnknownError(text);
  status.SetPayload("synod/unreadable", absl::Cord());
  return status;
}
// Whether unreadable_error() has made the status.
[[nodiscard]] inline bool is_unreadable(const absl::Status& status) {
  return status.GetPayload("synod/unreadable").has_value();
}

// Operations run one after the other, in the order in which they were asked for, each as a whole.
// Completions come on the node's thread, never inside the call. Paths are relative to the directory
// that the file system was made for; there is one level, and names hold no slash.
class FileSystem {
 public:
  using Done = absl::AnyInvocable<void(absl::Status)>;
  using ReadDone = absl::AnyInvocable<void(absl::StatusOr<Bytes>)>;
  using ListDone = absl::AnyInvocable<void(absl::StatusOr<std::vector<std::string>>)>;

  using IdentifyDone = absl::AnyInvocable<void(absl::StatusOr<FileIdentity>)>;
  // Gets the answer of is_held_by_others().
  using HeldDone = absl::AnyInvocable<void(bool)>;

  // A word of the machine's memory that outlasts the process. No copy or snapshot of the directory
  // includes it. It is 0 after a reboot, and after the directory has been used elsewhere.
  using OutsideMark = std::shared_ptr<std::atomic<std::uint64_t>>;
  // Gets the answer of find_outside_mark().
  using OutsideMarkDone = absl::AnyInvocable<void(absl::StatusOr<OutsideMark>)>;

  virtual ~FileSystem() = default;

  // Locks the directory until this object is destroyed, and creates it if necessary. Fails with
  // FailedPrecondition if another process holds the lock.
  virtual void lock(Done done) = 0;
  // The journal calls this once, after lock(). Null: there is no such memory, so no start can prove
  // that the journal is fresh. Unlike the other operations, it may complete inside the call.
  virtual void find_outside_mark(OutsideMarkDone done) { done(OutsideMark()); }
  virtual void list(ListDone done) = 0;
  // Fewer than `size` bytes only at the end of the file.
  virtual void read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                         ReadDone done) = 0;
  // The whole file.
  void read(const std::string& name, ReadDone done) {
    read_part(name, 0, ~std::uint64_t{0}, std::move(done));
  }
  // Creates `name` with `size` zero bytes of reserved space, and makes its name durable.
  // ResourceExhausted: no space; then no such file exists.
  virtual void create(const std::string& name, std::uint64_t size, Done done) = 0;
  // Writes at `offset` within the file or at its end; the file grows if necessary. With `sync`,
  // makes everything ever written to the file durable (one fdatasync). `bytes` stays unchanged and
  // alive until `done`.
  virtual void write(const std::string& name, std::uint64_t offset,
                     std::span<const std::byte> bytes, bool sync, Done done) = 0;
  // Truncates a file to `size` bytes. A crash may undo this. The default leaves the file as it is.
  virtual void shrink(const std::string& name, std::uint64_t /*size*/, Done done) {
    identify(name, [done = std::move(done)](const absl::StatusOr<FileIdentity>& file) mutable {
      done(file.status());
    });
  }
  // Renames `from` to `to` durably, and atomically replaces any existing `to`.
  virtual void rename(const std::string& from, const std::string& to, Done done) = 0;
  virtual void remove(const std::string& name, Done done) = 0;
  // A file keeps its identity across restarts of the process and of the machine.
  virtual void identify(const std::string& name, IdentifyDone done) = 0;
  // Returns the free bytes as last measured (empty if unknown), and starts a new measurement.
  [[nodiscard]] virtual std::optional<std::uint64_t> space_left() { return std::nullopt; }
  // As read_part(), but from the disk and not from a cache, if that is possible. The read may take
  // place after operations that were asked for later, so that they need not wait for it.
  virtual void read_uncached(const std::string& name, std::uint64_t offset, std::uint64_t size,
                             ReadDone done) {
    read_part(name, offset, size, std::move(done));
  }
  // Describes write_sectors(). Valid after lock(), and the sector size never changes: it is a power
  // of two from 128 to 32768. With the default, 0, the journal neither pads batches nor reuses
  // files.
  [[nodiscard]] virtual WriteStatus write_status() const { return {}; }
  // Overwrites whole sectors within the file, and makes them durable. Unlike write(), it need not
  // sync the rest of the file. `bytes` begins at a multiple of kSectorAlignment in memory.
  virtual void write_sectors(const std::string& name, std::uint64_t offset,
                             std::span<const std::byte> bytes, Done done) {
    write(name, offset, bytes, true, std::move(done));
  }
  static constexpr std::size_t kSectorAlignment = 4096;
  // Whether the file may have another name, or may be open elsewhere. The journal then neither
  // shrinks nor reuses a file that it has finished, and only removes its name. The default knows
  // only of other names.
  virtual void is_held_by_others(const std::string& name, HeldDone done) {
    identify(name, [done = std::move(done)](const absl::StatusOr<FileIdentity>& file) mutable {
      done(!file.ok() || file->has_other_name);
    });
  }
  // A hint that many large calls of write_sectors() will take their bytes from `memory`, which
  // begins and ends at multiples of kHugePageBytes. It may discard the content.
  virtual void use_huge_pages(std::span<std::byte> /*memory*/) {}
  static constexpr std::size_t kHugePageBytes = 2u << 20;
};

}  // namespace synod
