// append.hpp
#pragma once
#include <iostream>
#include <synod/client.hpp>
#include "counter.hpp"

inline int append(const Counter::Entry& entry) {
  asio::io_context io;
  synod::Client<Counter> client(io, {.nodes = {"127.0.0.1:7201", "127.0.0.1:7202", "127.0.0.1:7203"},
                                     .cluster = "counter",
                                     .timeout = std::chrono::seconds(60)});
  absl::StatusOr<std::int64_t> value;
  client.async_append(entry, [&](absl::StatusOr<std::int64_t> outcome) {
    value = std::move(outcome);
    client.async_close([](const absl::Status&) {});
  });
  io.run();
  std::cout << (value.ok() ? std::to_string(*value) : std::string(value.status().message())) << "\n";
  return value.ok() ? 0 : 1;
}
