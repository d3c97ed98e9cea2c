// The ledger's calls to its cluster.
#pragma once

#include <utility>

#include <absl/status/statusor.h>
#include <synod/blocking_client.hpp>

#include "ledger/ledger.hpp"

namespace ledger {

// Each call blocks until the client has an answer, or its time-out has passed.
class Connection {
 public:
  explicit Connection(synod::ClientOptions options) : client_(std::move(options)) {}

  [[nodiscard]] absl::StatusOr<Verdict> append(const Change& change) {
    return client_.append(change);
  }

  // The answer has seen every change that was acknowledged before the call. InvalidArgument: the
  // statement failed.
  [[nodiscard]] absl::StatusOr<synod::WithRound<Selected>> ask(const Select& select) {
    auto answer = client_.ask_with_round(select);
    if (!answer.ok() || answer->value.error.empty()) return answer;
    return absl::InvalidArgumentError(answer->value.error);
  }

  [[nodiscard]] absl::StatusOr<synod::FeedPage<Change>> follow(synod::FeedPosition after,
                                                               synod::FollowOptions options) {
    return client_.follow(after, std::move(options));
  }

 private:
  synod::BlockingClient<Ledger> client_;
};

}  // namespace ledger
