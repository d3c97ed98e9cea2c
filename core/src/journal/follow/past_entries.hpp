// Serves the consumers that are too far behind for the entries in memory.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <memory>
#include <vector>

#include <absl/status/statusor.h>

#include "journal/follow/journal_reader.hpp"
#include "journal/follow/kept_files.hpp"

namespace synod::follow {

// A single reader, the scout, has a table of origins, which may be large. It leaves its verdicts
// and bookmarks in Stretches. All other readers begin at a bookmark, and stay where their consumers
// have left off. Only the scout's failures reach a consumer. One reader reads at a time.
class PastEntries {
 public:
  // `on_progress` is called whenever look() may get further, never inside that call.
  PastEntries(std::shared_ptr<KeptFiles> kept, std::size_t readers_max,
              std::function<void()> on_progress, Selection selection = Selection::kEffects);
  ~PastEntries() { kept_->listen(selection_, nullptr); }
  PastEntries(const PastEntries&) = delete;
  PastEntries& operator=(const PastEntries&) = delete;

  // Returns a window that begins at or before `after`, and ends above it. It is valid until the
  // next call. Null: not yet; the caller that asks first after on_progress gets the next read.
  // DataLoss, with the reason: the node lacks the round after `after`.
  [[nodiscard]] absl::StatusOr<const EntryWindow*> look(RoundNum after);
  // If not, a look() that has returned null waits for the journal's next batch.
  [[nodiscard]] bool is_busy() const { return is_reading_ || !kept_->is_ready(); }

 private:
  struct Place {
    std::shared_ptr<JournalReader> reader;
    RoundNum wanted;  // The last `after` that it was used for.
  };
  using Places = std::list<Place>;

  [[nodiscard]] Places::iterator find(RoundNum after);
  [[nodiscard]] absl::Status go_on(Places::iterator place, RoundNum after);
  [[nodiscard]] absl::Status scout_for(RoundNum after, const std::optional<ReplayStart>& start);
  void read_with_scout();
  void end_read();
  void forget_outdated();

  std::shared_ptr<KeptFiles> kept_;
  Selection selection_;
  std::size_t readers_max_;
  std::function<void()> on_progress_;
  Stretches stretches_;
  std::vector<RoundNum> voids_;  // Those that the verdicts have taken into account.
  Places places_;                // The last one was used last.
  std::shared_ptr<JournalReader> scout_;
  // The scout turns elsewhere only once it has reached this round, or passed this batch.
  RoundNum goal_round_;
  std::uint64_t goal_batch_ = 0;
  bool is_reading_ = false;
};

}  // namespace synod::follow
