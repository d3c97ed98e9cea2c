// One budget of memory for all groups of a machine (ADR 68).
#pragma once

#include <atomic>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>

#include <synod/groups/group_id.hpp>
#include <synod/groups/memory_status.hpp>
#include <synod/groups/storage_hooks.hpp>

namespace synod::groups {

// Adds up what the nodes and the shared journal report. Two rules keep the sum within the budget:
//
// 1. All nodes have one limit, which is a multiple of what is free. So nodes that want more end up
//    with equal shares, and leave room for one more.
// 2. While less than a quarter is free, the nodes that have not been busy for longest give up
//    applied entries.
//
// Any thread may call it. It has no clock.
class MemoryBudget {
 public:
  // The budget calls these functions with its mutex held, so they only post.
  class Holder {
   public:
    virtual ~Holder() = default;
    // Give up about half, and then call released().
    virtual void ask_to_release() = 0;
    virtual void ask_for_snapshot() = 0;

   private:
    friend class MemoryBudget;
    std::uint64_t bytes_ = 0;
    std::optional<std::uint64_t> expected_;  // Of a release that is under way.
    // Empty during a release, and while it holds nothing.
    std::optional<std::list<Holder*>::iterator> place_;
  };

  explicit MemoryBudget(std::uint64_t bytes);

  void join(GroupId group, Holder& holder);
  void leave(GroupId group, Holder& holder);
  // The holder is busy, and has at most so many bytes.
  void report(Holder& holder, std::uint64_t bytes);
  void released(Holder& holder, std::uint64_t bytes);
  // For DecorationContext::limit_memory(). It takes no lock.
  [[nodiscard]] std::uint64_t limit() const { return limit_.load(std::memory_order_relaxed); }

  void report_journal(std::uint64_t bytes);
  // Does nothing unless the group runs here.
  void ask_for_snapshot(GroupId group);
  [[nodiscard]] MemoryStatus status() const;

 private:
  void set_bytes(Holder& holder, std::uint64_t bytes);
  void publish_limit();
  void make_room();
  [[nodiscard]] std::uint64_t used() const { return status_.node_bytes + status_.journal_bytes; }

  std::atomic<std::uint64_t> limit_ = 0;
  mutable std::mutex mutex_;
  MemoryStatus status_;
  std::uint64_t expected_ = 0;  // Of all releases that are under way.
  std::list<Holder*> by_use_;   // The next one to release comes first.
  std::map<GroupId, Holder*> holders_;
};

// Lets the storages keep a quarter of the budget, and reach the nodes.
[[nodiscard]] StorageHooks hooks_of(const std::shared_ptr<MemoryBudget>& budget);

}  // namespace synod::groups
