// One life's handle on a SimulatedDisk.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <synod/detail/lifetime.hpp>
#include <synod/simulation/simulated_disk.hpp>

namespace synod {

// Runs operations in sequence. A write reaches the page cache when it starts and, if synced, the
// disk when it completes. Directory changes take effect on completion.
class SimulatedDisk::Handle final : public FileSystem {
 public:
  Handle(SimulatedDisk& disk, Schedule schedule);
  ~Handle() override;

  void lock(Done done) override;
  void find_outside_mark(OutsideMarkDone done) override { done(disk_->outside_mark_); }
  void list(ListDone done) override;
  void read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                 ReadDone done) override;
  void create(const std::string& name, std::uint64_t size, Done done) override;
  void write(const std::string& name, std::uint64_t offset, std::span<const std::byte> bytes,
             bool sync, Done done) override;
  void shrink(const std::string& name, std::uint64_t size, Done done) override;
  void rename(const std::string& from, const std::string& to, Done done) override;
  void remove(const std::string& name, Done done) override;
  void identify(const std::string& name, IdentifyDone done) override;
  std::optional<std::uint64_t> space_left() override;
  // Runs beside the other operations, and does not see what a failed sync has left in the cache.
  void read_uncached(const std::string& name, std::uint64_t offset, std::uint64_t size,
                     ReadDone done) override;

  [[nodiscard]] WriteStatus write_status() const override;
  // Syncs only its own bytes.
  void write_sectors(const std::string& name, std::uint64_t offset,
                     std::span<const std::byte> bytes, Done done) override;

  // Ends this life. With `prng`, the running operation may still take effect.
  void die(Prng* prng);
  void wake();
  [[nodiscard]] bool is_idle() const { return queue_.empty() && !halted_; }

 private:
  enum class Kind : std::uint8_t { kOther, kRead, kWrite, kOpen, kRename };
  struct Operation {
    Kind kind = Kind::kOther;
    std::string name;
    std::uint64_t offset = 0;
    std::span<const std::byte> bytes;
    // Completes the operation and reports the result. One function does both, because each kind of
    // operation has another type of result.
    absl::AnyInvocable<void(absl::Status started)> complete;
    // The change to names, for an operation that a crash finds half done; may be empty.
    absl::AnyInvocable<void()> change;
    absl::Status started;
  };

  // Reports nothing that finishes during destruction: the caller may be gone, or use this handle
  // again.
  template <class Callback, class Result>
  void tell(Callback& done, Result&& result) {
    if (!quiet_) done(std::forward<Result>(result));
  }

  void add(Operation operation);
  void start_next();
  void finish_front();
  absl::Status start(const Operation& operation);
  absl::Status start_write(const Operation& operation);
  // The error that the next operation of this kind has to fail with, if any.
  absl::Status next_error(Kind kind);
  // The error of a read that meets an unreadable sector, if it does.
  absl::Status check_sectors(const std::string& name, std::uint64_t offset, std::uint64_t size);
  // To change a part of a sector, a disk must read the rest.
  absl::Status check_cut(const File& file, std::uint64_t offset);
  // Halts the handle and returns true if the trap springs at this moment of an operation.
  bool springs(TrapMoment moment);
  absl::Status create_file(const std::string& name, std::uint64_t size);
  absl::Status finish_write(const std::string& name, bool sync, const absl::Status& started);
  absl::Status finish_sectors(const std::string& name, const absl::Status& started);
  static void add_parts_beside(const Unsynced& older, const Unsynced& newer,
                               std::vector<Unsynced>& parts);
  static void overlay(const Unsynced& newer, Unsynced& older);
  absl::Status shrink_file(const std::string& name, std::uint64_t size);
  absl::Status rename_file(const std::string& from, const std::string& to);
  absl::Status take_lock();
  absl::StatusOr<Bytes> read_disk(const std::string& name, std::uint64_t offset,
                                  std::uint64_t size);

  SimulatedDisk* disk_;
  Schedule schedule_;
  std::deque<Operation> queue_;
  bool running_ = false;
  bool quiet_ = false;
  bool hung_ = false;
  bool locked_ = false;
  bool halted_ = false;  // A trap sprang.
  Lifetime lifetime_;
};

}  // namespace synod
