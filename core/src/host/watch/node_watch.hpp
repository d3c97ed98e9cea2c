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
#include <synod/log.hpp>
#include <synod/node_options.hpp>

#include "host/watch/death_notes.hpp"
#include "host/watch/lane_watch.hpp"
#include "host/watch/watchdog.hpp"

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
    std::function<void()> post_probe;  // Its handler calls on_probe().
    std::function<void(std::string)> post_warning;
    std::function<void()> post_catch_up;  // Its handler reads, and then calls on_catch_up().
  };

  // `options` must outlive it.
  explicit NodeWatch(const NodeOptions& options) : options_(options) { whereabouts = &unmapped_; }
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
    const bool is_only =
        t_thread_id != 0 && only_thread_.load(std::memory_order_relaxed) == t_thread_id;
    if (is_only || strand.running_in_this_thread())
      caller_.store(calling_thread(), std::memory_order_relaxed);
  }
  [[nodiscard]] std::uint32_t identify_thread() const override;
  [[nodiscard]] bool avoids(StallPlace kind) const override { return notes_.avoids(kind); }

  // --- On the strand ---
  // Opens the notes. `directory` is that of the storage, or empty. `warn` hears how the last
  // process has ended.
  [[nodiscard]] EarlierRuns recall(const std::string& directory, const FoundStorage& storage,
                                   absl::FunctionRef<void(std::string)> warn);
  void on_started(Incarnation incarnation);
  void on_catch_up(bool has_succeeded);
  // As DeathNotes::close(). Requires: end() was called.
  [[nodiscard]] std::shared_ptr<CallFile> close_notes(std::optional<RoundNum> journaled);
  // Learns whether one thread alone runs the node. Then it is also stuck in an unknown handler.
  void on_strand();
  void on_drain() { caller_.store(0, std::memory_order_relaxed); }
  void on_probe(NodeStatus status);

  // --- For the watchdog ---
  // Returns whether the node is stalled.
  bool look();

 private:
  // Whether the node can prove which rounds it has never applied. A linearizable read gives it that
  // proof, because afterwards it has applied all that its earlier processes had.
  enum class Proof : std::uint8_t { kHeld, kLackingAtStart, kLacking, kReading };

  [[nodiscard]] bool is_too_long(std::uint64_t looks) const;
  // Posts a probe, unless one is under way. Returns its stay if that is too long.
  [[nodiscard]] std::optional<Stay> probe();
  void seek_proof();
  void judge(const Sightings& stays);
  [[nodiscard]] Stall stall_at(std::uint64_t place) const;
  [[nodiscard]] LogRecord record_of(LogLevel level, const char* event, std::string text) const;
  [[nodiscard]] bool is_wanted() const { return options_.watch.stall_after > Duration::zero(); }
  [[nodiscard]] Stall stall_of(const Sightings& stays) const;
  void report(const Stall& stall) const;
  void report_end(const Stall& stall) const;

  const NodeOptions& options_;
  // Each look reads these four, so they lie beside the marks' threads.
  std::atomic<bool> is_probed_ = options_.watch.probes_executor;
  std::atomic<Proof> proof_ = Proof::kHeld;
  std::atomic<int> looks_until_holds_end_ = 0;
  bool was_stalled_ = false;  // On the watchdog's thread.

  Subject subject_;  // Constant after begin().
  DeathNotes notes_;
  Whereabouts unmapped_;  // For the time in which the notes are not open.
  std::atomic<std::uint64_t> applied_at_last_read_ = 0;

  std::mutex life_mutex_;  // Guards the next two. Taken before the watchdog's.
  std::shared_ptr<Watchdog> watchdog_;
  bool has_ended_ = false;

  mutable std::mutex mutex_;  // Guards the next two. Taken after the watchdog's.
  std::optional<Stall> stall_;
  std::shared_ptr<const NodeStatus> last_status_;

  // The node's own thread, if a call of it waits in the inbox.
  std::atomic<std::uint32_t> caller_ = 0;
  std::atomic<std::uint32_t> only_thread_ = 0;
  bool has_run_ = false;  // On the strand.

  std::atomic<bool> is_probe_under_way_ = false;
  // On the watchdog's thread.
  Stay probe_ = {};
  LaneWatch lanes_;
};

}  // namespace synod::watch
