// File: spare_threads.hpp
//
// Keeps a context going while states block all its threads. Not for applications.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <list>
#include <memory>
#include <mutex>
#include <thread>

#include <absl/status/status.h>
#include <asio/io_context.hpp>

namespace synod::groups {

// A supervisor posts a probe ten times a second. If the probe waits, and no spare thread has ended
// a handler meanwhile, it adds threads: twice as many each time, because many groups may hang at
// once. So mere overload adds one. A spare thread ends when it has had no work for a second.
//
// The watchdog of the nodes would find a hang only after seconds, and group 0 cannot wait so long.
class SpareThreads {
 public:
  // The context's concurrency hint must not be 1: work would stay in a blocked thread's own queue.
  explicit SpareThreads(asio::io_context& io) : io_(io) {}
  // Waits for its threads, so the context must have run out of work.
  ~SpareThreads();
  SpareThreads(const SpareThreads&) = delete;
  SpareThreads& operator=(const SpareThreads&) = delete;

  // Call it once, before the context runs. No thread is added until it has run.
  [[nodiscard]] absl::Status start();

 private:
  enum class Probe : std::uint8_t { kFirst, kWaits, kHasRun };
  struct Spare {
    std::thread thread;
    std::atomic<bool> has_ended = false;
  };

  void post_probe();
  void supervise();
  void add(std::uint32_t count);
  void work(Spare& spare);

  asio::io_context& io_;
  std::shared_ptr<std::atomic<Probe>> probe_ = std::make_shared<std::atomic<Probe>>(Probe::kFirst);
  std::atomic<bool> has_progressed_ = false;
  std::list<Spare> spares_;  // The supervisor's.
  std::mutex mutex_;
  std::condition_variable ending_;
  bool ends_ = false;
  std::thread supervisor_;
};

}  // namespace synod::groups
