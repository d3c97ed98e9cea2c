// The port at which a node listens for the others.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <absl/status/status.h>

#include <synod/listener.hpp>

#include "host/tcp/name_lookup.hpp"
#include "host/tcp/stream.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod::tcp_detail {

// The name by which others dial a node says little about its interfaces. Debian maps a machine's
// own name to 127.0.1.1, behind NAT no interface has the address, and a name may not resolve yet.
// In these cases the port listens on all interfaces; in the last one only with TLS, or if the name
// is the machine's own. An address that is given as a number, or as TcpOptions::listen, is taken as
// it is. For Callers::kOwner, every step beyond loopback fails.
class NodePort {
 public:
  NodePort(const Strand& strand, Callers callers) : listener_(strand, callers) {}

  // The messages of both name the address.
  [[nodiscard]] absl::Status listen_exactly_at(const std::string& address);
  [[nodiscard]] absl::Status listen_for_calls_to(const std::string& address, Duration patience,
                                                 bool has_tls);

  // Several nodes of one machine may have names for different loopback addresses, and one port
  // number. So a port stays at such an address until it is clear that other machines must reach it.
  [[nodiscard]] bool may_widen() const { return !loopback_name_.empty(); }
  // Listens on all interfaces instead, if it can. The listener must then be started again.
  [[nodiscard]] absl::Status widen();

  // A port that is bound to the address of a name moves if the machine loses that address.
  [[nodiscard]] bool follows_a_name() const { return name_.has_value(); }
  struct News {
    std::string text = {};      // For a warning; empty if there is none.
    bool has_reopened = false;  // The listener must be started again.
  };
  // Call it about once a second. It never blocks.
  [[nodiscard]] News follow_the_name();

  // Why it listens on all interfaces without having been told to; otherwise empty.
  [[nodiscard]] const std::string& why_wide() const { return why_wide_; }
  [[nodiscard]] BasicListener<Socket>& listener() { return listener_; }
  [[nodiscard]] const BasicListener<Socket>& listener() const { return listener_; }

 private:
  absl::Status listen_by_name(const HostAndPort& where, Duration patience, bool has_tls);
  absl::Status listen_at_one_of(const std::vector<asio::ip::tcp::endpoint>& endpoints);
  absl::Status listen_everywhere(const std::string& port, std::string why);

  BasicListener<Socket> listener_;
  std::string loopback_name_;
  std::string why_wide_;
  std::optional<HostAndPort> name_;
  std::optional<NameLookup> lookup_;
  bool has_warned_ = false;  // That the present address is gone.
};

}  // namespace synod::tcp_detail
