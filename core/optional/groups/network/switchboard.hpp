// Where the groups of one machine meet its one communicator.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include <absl/container/btree_map.h>

#include <synod/cluster.hpp>
#include <synod/groups/link_options.hpp>
#include <synod/machine_judge.hpp>

#include "groups/network/lane.hpp"
#include "groups/network/link.hpp"

namespace synod::groups {

// Holds the queues between the strands of the groups and that of the Carrier. It has no thread,
// clock or socket, so it is deterministic if its callers are. All calls may come from any thread.
class Switchboard {
 public:
  // Posts a task that fetches what waits. It runs under the lock, on any thread, and not again
  // until that task has fetched.
  using Waker = std::function<void()>;

  Switchboard(const LinkOptions& options, std::uint32_t frame_bytes_max)
      : options_(options), frame_bytes_max_(frame_bytes_max) {}

  [[nodiscard]] const LinkOptions& options() const { return options_; }
  // That of the machine's communicator.
  [[nodiscard]] std::uint32_t frame_bytes_max() const { return frame_bytes_max_; }
  [[nodiscard]] LinkStatus status() const;
  [[nodiscard]] MachineJudge::Traffic traffic() const;
  void count_malformed();

  // --- For a group ---
  // For each machine at most kAnew, and then one other value.
  using Sights = std::vector<std::pair<NodeId, Presence>>;
  struct Delivery {
    Sights sights;
    std::vector<QueuedFrame> frames;
    std::vector<NodeId> gone;
  };
  class Plug;
  // Requires: the plug is new, and its group is not plugged in. After unplug() has returned, the
  // switchboard no longer uses it.
  void plug(Plug& plug);
  void unplug(Plug& plug);
  // Tells the group again which machines are unheard. Of its `peers`, so are those without a link.
  void repeat_reports(Plug& plug, const std::vector<NodeId>& peers);
  // Leaves out unknown machines.
  void send(GroupId group, std::span<const NodeId> machines, const BundledFrame& frame);
  // Takes a limited amount, so that the group leaves its thread to others, and wakes it for more.
  [[nodiscard]] Delivery take_delivery(Plug& plug);

  // --- For the carrier ---
  void open(Waker waker);
  // Drops what waits to be sent. Afterwards the waker is not called.
  void close();
  // The groups hear that a machine which loses its link is unheard, and that it is new if it gets
  // one.
  void reach(const std::vector<NodeId>& machines);
  [[nodiscard]] std::vector<std::pair<NodeId, Payload>> take_bundles();
  // Ignores an unknown machine.
  void receive(NodeId machine, Bundle bundle);
  // Call it regularly for each machine: Link::nudge().
  void nudge(NodeId machine);
  // Drops the frames that wait for `machine`.
  void discard(NodeId machine);
  // Tells all groups: Receiver::gone().
  void report_gone(NodeId machine);
  // Likewise: Receiver::sees(). A group that hears of a return calls that machine until its member
  // there answers, and that may start much later. So each group hears of it with its next frame,
  // or else from spread_reports().
  void report(NodeId machine, Presence presence);
  // Wakes up to kReportsAtOnce groups that have yet to hear of a return. Call it regularly.
  static constexpr std::size_t kReportsAtOnce = 256;
  void spread_reports();

 private:
  struct Sleeper {
    Waker waker;
    bool is_woken = false;

    void wake() {
      if (waker != nullptr && !std::exchange(is_woken, true)) waker();
    }
  };

  [[nodiscard]] Link* find_link(NodeId machine);
  void count(std::size_t frame_bytes);
  void shed_arrivals();
  void tell_groups(NodeId machine, Presence presence);

  const LinkOptions options_;
  const std::uint32_t frame_bytes_max_;

  mutable std::mutex mutex_;
  Sleeper carrier_;
  std::map<NodeId, Link> links_;
  std::set<NodeId> unheard_;
  std::set<NodeId> unlinked_;  // Some group has heard that these are unheard.
  absl::btree_map<GroupId, Plug*> plugs_;
  std::optional<GroupId> unreported_from_;
  std::uint64_t arrived_bytes_ = 0;  // In the lanes of all plugs.
  LinkStatus counts_;
  MachineJudge::Traffic traffic_;
};

// What the switchboard knows of one group. It lies in the group's own memory, so that the group
// needs no search, and a frame for it reaches few lines of the processor's cache.
class Switchboard::Plug {
 public:
  Plug(GroupId group, Waker waker) : sleeper_{std::move(waker)}, arrived_(group) {}
  Plug(const Plug&) = delete;
  Plug& operator=(const Plug&) = delete;

  [[nodiscard]] GroupId group() const { return arrived_.group(); }

 private:
  friend class Switchboard;

  void see(NodeId machine, Presence presence);

  // Guarded by the switchboard's lock.
  Sleeper sleeper_;
  Lane arrived_;
  std::vector<NodeId> gone_;  // Each once.
  Sights sights_;
};

}  // namespace synod::groups
