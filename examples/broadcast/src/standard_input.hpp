// Reads standard input without blocking the io_context.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>

namespace broadcast {

// Asio would make standard input non-blocking, also for the shell that shares it. So this class
// waits on an epoll descriptor of its own.
class StandardInput {
 public:
  explicit StandardInput(asio::io_context& io);

  // Calls `done` with the next bytes, with none at the end of the input, or with an errno.
  void read(std::function<void(std::string_view bytes, int error)> done);
  // A waiting read never completes.
  void close();

 private:
  asio::posix::stream_descriptor poller_;
  bool is_always_ready_ = false;  // As a regular file is.
  std::vector<char> buffer_ = std::vector<char>(64u << 10);
};

}  // namespace broadcast
