// The watchdog's knowledge of one node.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include <absl/status/status.h>

#include <synod/detail/whereabouts.hpp>
#include <synod/node_options.hpp>

#include "host/watch/death_notes.hpp"
#include "host/watch/watchdog.hpp"
#include "host/watch/watched_threads.hpp"

namespace synod::watch {

// The stays of one node that are too long: of its marked threads, and last that of its probe.
using Sightings = std::vector<Stay>;

// Turns what the watchdog sees into the node's Stall, a line in the log, and a note for the case
// that the process dies meanwhile. It must outlive all threads that run the node's code.
class NodeWatch final : public WatchedNode {
 public:
  // The functions run on the watchdog's thread, and must only post to the node's strand.
  struct Subject {
    std::vector<std::string> decorations;
    bool is_on_disk = false;
    std::function<void()> post_probe;  // Its handler calls on_probe().
    std::function<void(std::string)> post_warning;
  };

  // `options` must outlive it.
  explicit NodeWatch(const NodeOptions& options) : options_(options) {}
  ~NodeWatch() { end(); }
  NodeWatch(const NodeWatch&) = delete;
  NodeWatch& operator=(const NodeWatch&) = delete;

  // --- On any thread ---
  // For a ThreadMark. Null if there is to be no watchdog.
  [[nodiscard]] WatchedNode* marks() { return is_wanted() ? this : nullptr; }
  // Call it at most once. It does nothing after end().
  [[nodiscard]] absl::Status begin(Subject subject);
  void end_probes() { is_probed_ = false; }
  void end();
  [[nodiscard]] std::optional<Stall> stall() const;
  // Null before the first probe.
  [[nodiscard]] std::shared_ptr<const NodeStatus> last_status() const;
  // Why the node cannot take part in a skip; OK unless it is stalled. If it hangs in that very
  // round, its next start holds before it.
  [[nodiscard]] absl::Status refuse_skip(RoundNum round);
  [[nodiscard]] DeathNotes& notes() { return notes_; }
  // The calling thread has put a call into the inbox.
  void on_call(const Strand& strand) {
    const bool is_own = only_thread_.load(std::memory_order_relaxed) == &t_whereabouts ||
                        strand.running_in_this_thread();
    if (!is_own) return;
    if (!t_whereabouts.is_known && is_wanted()) meet_thread();
    caller_.store(&t_whereabouts, std::memory_order_relaxed);
  }
  void meet_thread() override { enlist_this_thread(); }

  // --- On the strand ---
  // `directory` is that of the storage, or empty.
  [[nodiscard]] std::optional<EntryHold> open_notes(const std::string& directory);
  // Learns whether one thread alone runs the node. Then it is also stuck in an unknown handler.
  void on_strand();
  void on_drain() { caller_.store(nullptr, std::memory_order_relaxed); }
  void on_probe(NodeStatus status);

  // --- For the watchdog ---
  [[nodiscard]] bool is_probed() const { return is_probed_; }
  [[nodiscard]] bool is_too_long(std::uint64_t looks) const;
  // Posts a probe, unless one is under way. Returns its stay if that is too long.
  [[nodiscard]] std::optional<Stay> probe();
  void judge(const Sightings& stays);

 private:
  [[nodiscard]] bool is_wanted() const { return options_.watch.stall_after > Duration::zero(); }
  [[nodiscard]] Stall stall_of(const Sightings& stays) const;
  void report(const Stall& stall) const;
  void report_end(const Stall& stall) const;

  const NodeOptions& options_;
  Subject subject_;  // Constant after begin().
  DeathNotes notes_;

  std::mutex life_mutex_;  // Guards the next two. Taken before the watchdog's.
  std::shared_ptr<Watchdog> watchdog_;
  bool has_ended_ = false;

  mutable std::mutex mutex_;  // Guards the next two. Taken after the watchdog's.
  std::optional<Stall> stall_;
  std::shared_ptr<const NodeStatus> last_status_;

  // The node's own thread, if a call of it waits in the inbox.
  std::atomic<const Whereabouts*> caller_ = nullptr;
  std::atomic<const Whereabouts*> only_thread_ = nullptr;
  bool has_run_ = false;  // On the strand.

  std::atomic<bool> is_probed_ = options_.watch.probes_executor;
  std::atomic<bool> is_probe_under_way_ = false;
  Stay probe_ = {};  // On the watchdog's thread.
};

}  // namespace synod::watch
