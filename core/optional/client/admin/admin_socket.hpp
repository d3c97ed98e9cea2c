// The Unix socket of an admin port.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include <asio/steady_timer.hpp>

#include <synod/admin_port.hpp>
#include <synod/listener.hpp>

#include "client/admin/admin_talks.hpp"
#include "host/watch/watchdog.hpp"

namespace synod {

// Talks to operators on the watchdog's thread, and runs their commands on the node's strand. So it
// answers while that strand is stuck. Any thread may call it.
class AdminSocket : public std::enable_shared_from_this<AdminSocket> {
 public:
  // `watchdog` comes from shared_for_io(). Another owner of `core` must call close() before its
  // end.
  AdminSocket(std::shared_ptr<watch::Watchdog> watchdog, NodeCorePtr core,
              AdminPort::Commands commands);

  [[nodiscard]] absl::Status listen(const std::string& path);
  // On its return the file is gone, and the answers that the node has given are sent.
  void close();

 private:
  struct Pending {
    std::string line;
    AdminTalks::Done done;
  };

  void admit(asio::local::stream_protocol::socket socket);
  void run(const std::string& line, AdminTalks::Done done);
  [[nodiscard]] AdminTalks::Done answer_to(std::uint64_t number);
  void answer(std::uint64_t number, std::string text);
  void look_later();
  void overtake();

  // Constant. First, because the sockets need its context.
  std::shared_ptr<watch::Watchdog> watchdog_;
  AdminPort::Commands commands_;

  // On the watchdog's thread.
  NodeCorePtr core_;  // Null once it is closed.
  UnixListener listener_;
  AdminTalks talks_;
  asio::steady_timer timer_;
  std::map<std::uint64_t, Pending> pending_;  // The commands on the strand, by their numbers.
  std::uint64_t commands_begun_ = 0;
};

}  // namespace synod
