// The mapped file in which the nodes of one directory note their calls of the program (ADR 77).
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/detail/whereabouts.hpp>

namespace synod::watch {

// What earlier processes have shown about one kind of call.
enum class Suspicion : std::uint8_t {
  kNone,
  kOneDeath,  // If this process ends inside the call too, the next one avoids it.
  kAvoid,     // The next start avoids the call.
  kTryAgain,  // A process has avoided the call for a while, so the next one tries it.
};

// The bytes of one node, in the machine's byte order. A slot of zeros is free.
struct CallSlot {
  Whereabouts whereabouts;
  std::uint64_t is_taken;
  std::uint64_t group;    // 0 for a node that is no part of a host of groups.
  std::uint64_t journal;  // The lineage of the node's incarnation.
  // CallFile::identity() if `whereabouts` has missed no applied round, and otherwise 0.
  std::uint64_t complete_in;
  std::uint64_t program;
  std::uint64_t suspect_round;
  std::uint64_t hung_round;             // The watchdog has seen apply() hang in this round.
  std::array<Suspicion, 8> suspicions;  // Of apply(), saving and digests; the others are unused.
};
static_assert(sizeof(CallSlot) == 128);

// A store into a mapped page can wait for a disk that hangs, so the file lies in shared memory. It
// lies in the directory itself only where shared memory is lacking, or has not outlasted the last
// process, as in some containers. Any thread may call this class.
class CallFile {
 public:
  enum class SlotAge : std::uint8_t { kNew, kOfEarlierProcess, kOfThisProcess };
  struct Claim {
    std::shared_ptr<CallFile> file;  // Keeps the slot mapped.
    CallSlot* slot = nullptr;
    SlotAge age = SlotAge::kNew;
  };

  // Finds or makes the slot of `group`. `follows_crash` says that the last process did not stop in
  // order, and so should have left a file. Requires: no other process uses `directory`.
  [[nodiscard]] static absl::StatusOr<Claim> claim(const std::string& directory,
                                                   std::uint64_t group, bool follows_crash);
  // As release(), if this process has the file of `directory` open.
  static void release_in(const std::string& directory, std::uint64_t group);
  // Removes the file, because a process that keeps no notes outdates them. If these may have said
  // more than the journal, it leaves a trace, as leave_trace() does. A file that other groups of
  // this process use stays.
  static void discard(const std::string& directory, bool follows_crash);
  // The path of the directory's file in shared memory.
  [[nodiscard]] static absl::StatusOr<std::string> shared_path_of(const std::string& directory);

  CallFile(std::string path, std::string own_path)
      : path_(std::move(path)), own_path_(std::move(own_path)) {}
  ~CallFile();
  CallFile(const CallFile&) = delete;
  CallFile& operator=(const CallFile&) = delete;

  // Frees the slot of `group`, and removes the file with its last slot.
  void release(std::uint64_t group);
  // A slot stays although its node has stopped in order. This leaves an empty file in the
  // directory, so that a start after a reboot does not take the lost slot for a released one.
  void leave_trace() const;
  [[nodiscard]] bool may_have_lost_slots() const { return may_have_lost_slots_; }
  // Never 0. It differs for a copy of the file, which may lack stores.
  [[nodiscard]] std::uint64_t identity() const { return identity_; }

 private:
  struct Taken {
    CallSlot* slot;
    SlotAge age;
  };

  [[nodiscard]] static absl::StatusOr<std::shared_ptr<CallFile>> open(
      const std::string& directory, const std::string& shared_path, bool follows_crash);
  // Maps the slots that the file has beyond the known ones. If there are none, it adds some.
  [[nodiscard]] absl::Status map_more();
  [[nodiscard]] absl::Status map_slots(int descriptor, std::size_t count);

  const std::string path_;
  const std::string own_path_;  // In the directory.
  bool may_have_lost_slots_ = false;
  std::uint64_t identity_ = 0;
  std::vector<CallSlot*> windows_;
  std::size_t slots_ = 0;
  std::map<std::uint64_t, Taken> taken_;  // By group.
  std::vector<CallSlot*> free_;
};

}  // namespace synod::watch
