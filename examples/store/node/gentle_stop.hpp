// Lets the commands under way finish before the node stops. synod::serve() stops the node as soon
// as it gets SIGTERM or SIGINT, so these signals stay blocked until the clients have their replies.
#pragma once

#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>

#include "store/node/port.hpp"

namespace store {

class GentleStop {
 public:
  // Call this before any thread starts: each inherits the blocked signals.
  static void block_signals();

  GentleStop(const asio::any_io_executor& executor, Server& server, Port& port,
             synod::Duration patience);
  void cancel();

 private:
  void wait_for_clients(std::chrono::steady_clock::time_point deadline);

  Server& server_;
  Port& port_;
  asio::posix::stream_descriptor pending_;  // Readable while a signal is pending.
  asio::steady_timer timer_;
};

}  // namespace store
