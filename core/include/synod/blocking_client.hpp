// File: blocking_client.hpp
//
// A client whose calls wait for their results. Link synod::client.
//
//   synod::BlockingClient<Counter> client({.nodes = {"10.0.0.1:7201"}, .cluster = "counter"});
//   const absl::StatusOr<std::int64_t> sum = client.append(Add{5});
//
// Each call takes what the async_* call of a Client takes (synod/client.hpp), and returns what that
// completes with.
#pragma once

#include <chrono>
#include <future>
#include <utility>

#include <absl/status/status.h>
#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/use_future.hpp>

#include <synod/client.hpp>
#include <synod/dated_key.hpp>

namespace synod {

// It has no thread, and works only during its calls. Only one thread may use it at a time.
template <class S>
class BlockingClient {
 public:
  // The first call connects, and reports a mistake in the options.
  explicit BlockingClient(ClientOptions options) : client_(context_, std::move(options)) {}
  // Calls close().
  ~BlockingClient() { close().IgnoreError(); }
  BlockingClient(const BlockingClient&) = delete;
  BlockingClient& operator=(const BlockingClient&) = delete;

  // As Client::async_append().
  template <class Request>
  [[nodiscard]] auto append(Request&& request, const ClientRequestOptions& options = {}) {
    return wait_for(
        client_.async_append(std::forward<Request>(request), options, asio::use_future));
  }
  // As Client::async_append_all(). It is far quicker than one append() after the other.
  template <class Requests>
  [[nodiscard]] auto append_all(Requests&& requests, const ClientRequestOptions& options = {}) {
    return wait_for(
        client_.async_append_all(std::forward<Requests>(requests), options, asio::use_future));
  }
  // As Client::async_ask().
  template <class State = S, class Query = State::Query>
  [[nodiscard]] auto ask(Query&& query, const ClientRequestOptions& options = {}) {
    return wait_for(client_.async_ask(std::forward<Query>(query), options, asio::use_future));
  }
  // As Client::async_ask_with_round().
  template <class State = S, class Query = State::Query>
  [[nodiscard]] auto ask_with_round(Query&& query, const ClientRequestOptions& options = {}) {
    return wait_for(
        client_.async_ask_with_round(std::forward<Query>(query), options, asio::use_future));
  }
  // As Client::async_follow(), after a round or a position.
  template <class After>
  [[nodiscard]] auto follow(After after, FollowOptions options = {}) {
    return wait_for(client_.async_follow(after, std::move(options), asio::use_future));
  }
  // As Client::async_close(). It waits for at most twice ClientOptions::patience.
  absl::Status close() { return wait_for(client_.async_close(asio::use_future)); }

 private:
  template <class Result>
  Result wait_for(std::future<Result> result) {
    while (result.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
      context_.run_one();
    return result.get();
  }

  asio::io_context context_{1};
  asio::executor_work_guard<asio::io_context::executor_type> at_work_{context_.get_executor()};
  Client<S> client_;
};

}  // namespace synod
