// File: open_files.hpp
//
// Bounds the descriptors of a process with many databases.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <mutex>
#include <set>
#include <string>
#include <thread>

namespace synod::detail {

// Knows the databases whose files are open. While there are more than kKept, a thread closes the
// idle ones. Any thread may call it, also with the mutex of its database.
class SqliteOpenFiles {
 public:
  using Clock = std::chrono::steady_clock;
  static constexpr std::size_t kKept = 16;
  static constexpr std::chrono::seconds kIdleAfter{2};

  class Member {
   public:
    // Closes the files and calls leave(), unless they are in use. It waits for no other thread.
    virtual void try_to_close() = 0;
    [[nodiscard]] virtual Clock::time_point used_at() const = 0;

   protected:
    ~Member() = default;
  };

  [[nodiscard]] static SqliteOpenFiles& of_process();

  // Before `member` opens its files. Throws Unavailable if they do not fit, and no other closes.
  void enter(Member& member, const std::string& path);
  void leave(Member& member);
  // The same, and no call of it is under way afterwards. The thread ends with the last member.
  void forget(Member& member);

 private:
  // Closes the longest unused ones, until `kept` are left. `lock` has the mutex.
  void close_down_to(std::size_t kept, Clock::time_point used_before,
                     std::unique_lock<std::mutex>& lock);
  void sweep();

  std::mutex mutex_;
  std::condition_variable visit_ended_;
  std::set<Member*> open_;
  std::set<Member*> visited_;  // In try_to_close().
  std::condition_variable sweeper_dismissed_;
  std::thread sweeper_;
  bool is_sweeping_ = false;
};

}  // namespace synod::detail
