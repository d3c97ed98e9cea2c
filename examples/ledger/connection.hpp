// A synod::Client for a program that does one thing at a time.
#pragma once

#include <optional>
#include <utility>

#include <absl/status/statusor.h>
#include <asio/io_context.hpp>
#include <synod/client.hpp>

#include "ledger/ledger.hpp"

namespace ledger {

// Each call blocks until the client has an answer, or its time-out has passed.
class Connection {
 public:
  explicit Connection(synod::ClientOptions options) : client_(io_, std::move(options)) {}
  // Ends the client's session, so that the cluster can forget it.
  ~Connection() {
    (void)wait_for<absl::Status>([&](auto done) { client_.async_close(done); });
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  [[nodiscard]] absl::StatusOr<Verdict> append(const Change& change) {
    return wait_for<absl::StatusOr<Verdict>>(
        [&](auto done) { client_.async_append(change, done); });
  }

  // The answer has seen every change that was acknowledged before the call. InvalidArgument: the
  // statement failed.
  [[nodiscard]] absl::StatusOr<synod::WithRound<Selected>> ask(const Select& select) {
    auto answer = wait_for<absl::StatusOr<synod::WithRound<Selected>>>([&](auto done) {
      client_.async_ask_with_round(select, synod::ClientRequestOptions(), done);
    });
    if (!answer.ok() || answer->value.error.empty()) return answer;
    return absl::InvalidArgumentError(answer->value.error);
  }

  [[nodiscard]] absl::StatusOr<synod::FeedPage<Change>> follow(synod::FeedPosition after,
                                                               synod::FollowOptions options) {
    return wait_for<absl::StatusOr<synod::FeedPage<Change>>>(
        [&](auto done) { client_.async_follow(after, options, done); });
  }

 private:
  template <class Result, class Start>
  Result wait_for(Start start) {
    std::optional<Result> result;
    start([&result](Result given) { result = std::move(given); });
    io_.restart();
    while (!result.has_value()) io_.run_one();
    return *std::move(result);
  }

  asio::io_context io_;
  synod::Client<Ledger> client_;
};

}  // namespace ledger
