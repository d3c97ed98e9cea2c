// Work that may block, away from the strand of group 0.
#pragma once

#include <memory>
#include <utility>

#include "groups/backup/host_parts.hpp"
#include "host/posix/side_thread.hpp"

namespace synod::groups {

// One job at a time. The destructor does not wait for it.
class SideWork {
 public:
  // `job` returns a Status or a StatusOr, and owns all that it uses. `reply` is for any thread. It
  // stays here, because it must not outlive the host's executor.
  template <class Result, class Job>
  void run(Job job, Reply<Result> reply) {
    const auto result =
        std::make_shared<Result>(absl::ResourceExhaustedError("the system has no thread to spare"));
    then_ = [result, reply = std::move(reply)]() mutable { reply(std::move(*result)); };
    auto work = [this, result, job = std::move(job)]() mutable -> posix::SideThread::Report {
      *result = job();
      return [this] { answer(); };
    };
    if (!thread_.add(std::move(work))) answer();
  }

 private:
  void answer() { std::exchange(then_, nullptr)(); }

  Task then_;
  posix::SideThread thread_;  // Last, so that it ends its reports first.
};

}  // namespace synod::groups
