// The callers that wait for linearizable reads.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>

#include "base/fifo.hpp"

namespace synod {

// Calls each `done` once, and only in run_completions().
class ReadWaiters {
 public:
  using Done = absl::AnyInvocable<void(absl::Status)>;

  // Returns the ticket by which the replica names the read.
  [[nodiscard]] std::uint64_t add(Done done) {
    waiting_.push_back(std::move(done));
    return first_ticket_ + waiting_.size() - 1;
  }
  // Ignores a ticket whose read has ended.
  void end(std::uint64_t ticket, absl::Status status) {
    if (ticket < first_ticket_ || ticket - first_ticket_ >= waiting_.size()) return;
    end(std::exchange(waiting_.begin()[ticket - first_ticket_], nullptr), std::move(status));
    for (; !waiting_.empty() && !waiting_.front(); ++first_ticket_) waiting_.pop_front();
  }
  // For a read that has no ticket.
  void end(Done done, absl::Status status) {
    if (done) ended_.emplace_back(std::move(done), std::move(status));
  }
  void end_all(const absl::Status& status) {
    while (!waiting_.empty()) end(first_ticket_, status);
  }
  [[nodiscard]] bool has_completions() const { return !ended_.empty(); }
  void run_completions() {
    for (auto& [done, status] : std::exchange(ended_, {})) done(std::move(status));
  }

 private:
  Fifo<Done> waiting_;              // By ticket; empty once its read has ended.
  std::uint64_t first_ticket_ = 1;  // Of the front one.
  std::vector<std::pair<Done, absl::Status>> ended_;
};

}  // namespace synod
