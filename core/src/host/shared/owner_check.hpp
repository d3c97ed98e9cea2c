// Asks the kernel which user has the other end of a TCP connection within this machine.
#pragma once

#include <linux/inet_diag.h>

#include <cstdint>
#include <expected>
#include <optional>
#include <string>

#include <asio/ip/tcp.hpp>

#include "host/posix/posix_operations.hpp"

namespace synod::tcp_detail {

// Only this process's user and root pass. If the kernel cannot name users, every loopback address
// passes, and the log of the process says so once. Use one object on one thread at a time.
class OwnerCheck {
 public:
  struct Objection {
    std::string text;       // "It" is the other end.
    bool has_left = false;  // It has closed its socket, which then has no user.
  };

  // Takes a descriptor, so that a later check needs none.
  OwnerCheck();

  // Set if the process lacked a descriptor or memory. Nobody passes then.
  [[nodiscard]] asio::error_code shortage() const;
  [[nodiscard]] std::optional<Objection> of_accepted(int socket) const {
    return check(socket, false);
  }
  [[nodiscard]] std::optional<Objection> of_dialled(int socket) const {
    return check(socket, true);
  }

 private:
  using Endpoint = asio::ip::tcp::endpoint;
  using Found = std::expected<inet_diag_msg, int>;  // The error is a value of errno.

  [[nodiscard]] std::optional<Objection> check(int socket, bool is_dialled) const;
  // The socket at `local` that is connected to `remote`, or else the one that listens at `local`.
  [[nodiscard]] Found find(const Endpoint& local, const Endpoint& remote) const;
  [[nodiscard]] Found ask(const inet_diag_req_v2& question, std::uint16_t flags) const;
  // Whether the failure of find() means that the kernel names no socket at all.
  [[nodiscard]] bool is_unsupported(int error) const;

  posix::Descriptor netlink_;
  int error_;  // Why `netlink_` is not open, or 0.
};

}  // namespace synod::tcp_detail
