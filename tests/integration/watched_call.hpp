// The caller's side of a call that a test may cancel.
#pragma once

#include <concepts>
#include <optional>
#include <utility>

#include <absl/status/status.h>
#include <gtest/gtest.h>
#include <asio/bind_cancellation_slot.hpp>
#include <asio/cancellation_signal.hpp>
#include <asio/io_context.hpp>

namespace synod::test {

// Serves one call, on an io_context that only the test's thread runs.
template <class Result>
struct WatchedCall {
  auto token() {
    return asio::bind_cancellation_slot(signal.slot(), [this](Result given) {
      EXPECT_FALSE(result.has_value()) << "the call has ended twice";
      result.emplace(std::move(given));
    });
  }
  Result& await(asio::io_context& io) {
    while (!result.has_value()) io.run_one();
    return *result;
  }
  absl::Status await_status(asio::io_context& io) {
    if constexpr (std::same_as<Result, absl::Status>) {
      return await(io);
    } else {
      return await(io).status();
    }
  }

  asio::cancellation_signal signal;
  std::optional<Result> result;
};

}  // namespace synod::test
