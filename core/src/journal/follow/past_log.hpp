// Reads the committed entries of a journal for the nodes that lag.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <absl/status/statusor.h>

#include "journal/follow/kept_files.hpp"
#include "journal/follow/past_entries.hpp"

namespace synod::follow {

// Unlike a feed, it never waits for a later batch: the disk may be full, and the node that asks can
// turn to a snapshot. It holds a few readers, and only while they are in use.
class PastLog {
 public:
  explicit PastLog(std::shared_ptr<KeptFiles> kept) : kept_(std::move(kept)) {}
  PastLog(const PastLog&) = delete;
  PastLog& operator=(const PastLog&) = delete;

  // As Storage::read_past(), but with the errors of a JournalReader.
  [[nodiscard]] absl::StatusOr<std::vector<PlacedEntry>> read(
      RoundNum first, std::uint64_t count_max, const std::function<void()>& on_progress);
  // The answer "not yet". tell_progress() then calls `on_progress`, once.
  [[nodiscard]] std::vector<PlacedEntry> wait(const std::function<void()>& on_progress);
  void tell_progress();
  // After ten calls without a read, it frees its readers.
  void grow_older();

 private:
  std::shared_ptr<KeptFiles> kept_;
  std::optional<PastEntries> readers_;
  std::function<void()> on_progress_;
  int age_ = 0;
};

}  // namespace synod::follow
