// What a node learns from the marks that its earlier processes have left (ADR 77).
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/replica.hpp>
#include <synod/types.hpp>

#include "host/watch/call_file.hpp"
#include "node/shared/runner_shared.hpp"

namespace synod::watch {

// A storage that has a directory for the notes.
class InDirectory {
 public:
  [[nodiscard]] virtual const std::string& directory() const = 0;

 protected:
  ~InDirectory() = default;
};

// If two processes end inside the same call, the next one avoids that call. One end proves
// nothing, because a kill can hit any call. Any thread may call these functions.
class DeathNotes {
 public:
  struct Findings {
    Whereabouts* whereabouts = nullptr;   // For the marks of this process, until close().
    std::vector<std::uint64_t> ended_in;  // The places that the last process did not leave.
    EarlierRuns earlier;
  };

  // Call it once, when the node owns its directory. Until then, the other functions do nothing.
  [[nodiscard]] absl::StatusOr<Findings> open(const std::string& directory,
                                              std::optional<std::uint64_t> group,
                                              const FoundStorage& storage);
  // This process keeps no notes, so a later one must not take earlier notes for proof.
  static void go_without(const std::string& directory, const FoundStorage& storage);
  // Forgets a group that this machine no longer has.
  static void erase(const std::string& directory, std::uint64_t group);

  [[nodiscard]] bool avoids(StallPlace kind) const;
  [[nodiscard]] bool avoids_any() const { return avoided_ != 0; }
  // The node has started. A node with a new journal has its incarnation only now.
  void belong_to(Incarnation incarnation);
  // The node has applied all that any of its earlier processes can have applied.
  void note_caught_up();
  void note_hang(RoundNum round);
  // The entry of `round` has ended after all, or is void.
  void acquit(RoundNum round);
  // Makes the next start hold before `round`, however this process ends.
  [[nodiscard]] absl::Status order_hold(RoundNum round);
  // Lets the next start try the avoided calls, because a correction may lie outside the program's
  // files. Call it only after a while: if another node of this process ends it at once, the two
  // would otherwise do so in turn for ever.
  void use_up_holds();
  // The node has stopped. Its storage shows all rounds up to `journaled` as applied; nothing if the
  // storage has failed. The result keeps the marks' bytes mapped.
  [[nodiscard]] std::shared_ptr<CallFile> close(std::optional<RoundNum> journaled);

 private:
  void count_deaths(const std::vector<std::uint64_t>& ended_in, CallFile::SlotAge age);
  [[nodiscard]] std::optional<EntryHold> entry_hold() const;

  std::atomic<unsigned> avoided_ = 0;  // One bit for each StallPlace.
  std::mutex mutex_;                   // Guards the rest, and the slot except its whereabouts.
  std::shared_ptr<CallFile> file_;
  CallSlot* slot_ = nullptr;
  bool has_order_ = false;
};

}  // namespace synod::watch
