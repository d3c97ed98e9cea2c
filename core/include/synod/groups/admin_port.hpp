// File: admin_port.hpp
//
// One admin port for a host and all its groups. Link synod::groups_admin.
//
//   groups::AdminPort admin(host);
//   const absl::Status listening = admin.listen("data/admin.sock");
//
//   $ synod --admin data/admin.sock groups
//   $ synod --admin data/admin.sock --group 7 status
//
// In the lines that a script sends to the socket, `group ID COMMAND` asks that group's node, and
// `groups create` takes at most 65,536 ids. A long `groups list` ends with `more_after=ID`;
// continue with `groups list after ID`. If the answer to a move or a drain has `pending`, repeat
// the line. The command `synod groups` takes these two steps by itself.
//
// See docs/how-to/groups-operate.md.
#pragma once

#include <string>
#include <utility>

#include <absl/status/status.h>

#include <synod/admin_port.hpp>
#include <synod/groups/host.hpp>

namespace synod::groups {

// Runs on the strand of group 0, and closes when the host stops. Its calls may come from any
// thread, before or after the host's start.
class AdminPort {
 public:
  explicit AdminPort(const Host& host);

  // As those of synod::AdminPort.
  [[nodiscard]] absl::Status listen(const std::string& path) { return port_.listen(path); }
  // Runs one command without a socket, and gives its answer: void(std::string).
  template <class Token>
  auto async_ask(const std::string& line, Token&& token) {
    const auto start = [](auto handler, const synod::AdminPort::Commands& run,
                          const asio::any_io_executor& strand, const std::string& command) {
      run(command, bind_handler<std::string>(std::move(handler), strand));
    };
    return initiate<std::string>(token, start, commands_, strand_, line);
  }

  // For GroupPortOptions::administer, which serves `synod --connect`. The function may outlive this
  // object and the host.
  [[nodiscard]] synod::AdminPort::Commands administer() const { return commands_; }

 private:
  asio::any_io_executor strand_;
  synod::AdminPort::Commands commands_;
  synod::AdminPort port_;
};

}  // namespace synod::groups
