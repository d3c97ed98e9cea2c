#include "host/tcp/node_port.hpp"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include <absl/strings/ascii.h>

#include <synod/tcp_communicator.hpp>

namespace synod::tcp_detail {
namespace {

std::string first_label(const std::string& name) {
  return absl::AsciiStrToLower(name.substr(0, name.find('.')));
}

bool is_localhost(const std::string& name) {
  const std::string lower = absl::AsciiStrToLower(name);
  return first_label(name) == "localhost" || lower == "ip6-localhost" ||
         lower.ends_with(".localhost");
}

bool is_name_of_this_machine(const std::string& name) {
  std::array<char, 256> own = {};
  return ::gethostname(own.data(), own.size() - 1) == 0 &&
         first_label(own.data()) == first_label(name);
}

// True also if the system cannot tell.
bool is_on_an_interface(asio::ip::tcp::endpoint endpoint) {
  endpoint.port(0);
  const int probe = ::socket(endpoint.protocol().family(), SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (probe < 0) return errno != EAFNOSUPPORT;
  const bool is_foreign =
      ::bind(probe, endpoint.data(), static_cast<socklen_t>(endpoint.size())) != 0 &&
      errno == EADDRNOTAVAIL;
  ::close(probe);
  return !is_foreign;
}

bool needs_lookup(const std::optional<HostAndPort>& where) {
  return where.has_value() && !where->host.empty() && !numeric_endpoint(*where).has_value() &&
         !is_localhost(where->host);
}

std::string leads_to_loopback(const std::string& name, const asio::ip::tcp::endpoint& endpoint) {
  return '"' + name + "\" leads to the loopback address " + endpoint.address().to_string();
}

absl::Status naming_the_port(const std::string& address, const absl::Status& status) {
  if (status.ok()) return status;
  std::string why = with_advice(status);
  if (is_foreign_address(status)) {
    why +=
        ". No interface of this machine has that address. If the others reach the node through NAT "
        "or a published port, set --listen (TcpOptions::listen), for example to 0.0.0.0" +
        address.substr(address.rfind(':'));
  }
  return {status.code(), "Cannot listen at " + address + ": " + why + "."};
}

}  // namespace

absl::Status NodePort::listen_exactly_at(const std::string& address) {
  // The listener takes more forms than the peers can call.
  return naming_the_port(address,
                         parse_address(address).has_value()
                             ? listener_.listen(address)
                             : absl::InvalidArgumentError("it is not of the form HOST:PORT"));
}

absl::Status NodePort::listen_for_calls_to(const std::string& address, Duration patience,
                                           bool has_tls) {
  const std::optional<HostAndPort> where = parse_address(address);
  if (!needs_lookup(where)) return listen_exactly_at(address);
  return naming_the_port(address, listen_by_name(*where, patience, has_tls));
}

absl::Status NodePort::listen_by_name(const HostAndPort& where, Duration patience, bool has_tls) {
  // Another name may stand for a private interface, and a failed lookup must not open the rest.
  const bool needs_answer = !has_tls && !is_name_of_this_machine(where.host);
  constexpr Duration kLongestLookup = std::chrono::minutes(5);
  Endpoints found = NameLookup(where)
                        .take(needs_answer ? kLongestLookup : patience)
                        .value_or(unanswered_lookup(where));
  if (!found.ok()) {
    std::string why(found.status().message());
    if (!needs_answer) return listen_everywhere(where.port, std::move(why));
    return absl::UnavailableError(
        why + ". To start before the name resolves, set --listen (TcpOptions::listen)");
  }
  const auto is_loopback = [](const auto& endpoint) { return endpoint.address().is_loopback(); };
  const bool is_local = std::ranges::all_of(*found, is_loopback);
  if (is_local && is_name_of_this_machine(where.host)) {
    return listen_everywhere(where.port, leads_to_loopback(where.host, found->front()));
  }
  if (!is_local) std::erase_if(*found, is_loopback);
  absl::Status status = listen_at_one_of(*found);
  if (status.ok() && is_local) loopback_name_ = where.host;
  if (status.ok() && !is_local) name_ = where;
  if (!is_foreign_address(status)) return status;
  return listen_everywhere(where.port, '"' + where.host + "\" leads to " +
                                           found->front().address().to_string() +
                                           ", which no interface of this machine has");
}

absl::Status NodePort::listen_at_one_of(const std::vector<asio::ip::tcp::endpoint>& endpoints) {
  absl::Status status;
  for (const asio::ip::tcp::endpoint& endpoint : endpoints) {
    status = listener_.listen(text_of(endpoint));
    if (!is_foreign_address(status)) break;
  }
  return status;
}

absl::Status NodePort::listen_everywhere(const std::string& port, std::string why) {
  absl::Status status = listener_.listen(":" + port);
  if (absl::IsPermissionDenied(status)) {
    return absl::PermissionDeniedError("the port would be on all interfaces, because " + why +
                                       ". So " + std::string(status.message()));
  }
  if (status.ok()) why_wide_ = std::move(why);
  return status;
}

NodePort::News NodePort::follow_the_name() {
  const asio::ip::tcp::endpoint old = listener_.endpoint();
  if (listener_.is_open() && is_on_an_interface(old)) {
    lookup_.reset();
    has_warned_ = false;
    return {};
  }
  if (!lookup_.has_value()) lookup_.emplace(*name_);
  const std::optional<Endpoints> found = lookup_->take();
  if (found.has_value()) lookup_.reset();
  const std::string loss = "this machine has lost the address " + old.address().to_string();
  std::vector<asio::ip::tcp::endpoint> endpoints;
  if (found.has_value() && found->ok()) endpoints = **found;
  for (asio::ip::tcp::endpoint endpoint : endpoints) {
    if (endpoint.address().is_loopback() || !is_on_an_interface(endpoint)) continue;
    endpoint.port(old.port());
    listener_.close();
    if (listener_.listen(text_of(endpoint)).ok())
      return {loss + ", so this node now listens at " + text_of(endpoint), true};
  }
  if (std::exchange(has_warned_, true)) return {};
  return {loss + ". The other nodes cannot call this one until \"" + name_->host +
          "\" leads to a present address"};
}

absl::Status NodePort::widen() {
  const asio::ip::tcp::endpoint narrow = listener_.endpoint();
  const std::string port = std::to_string(narrow.port());
  listener_.close();
  const absl::Status status =
      listen_everywhere(port, leads_to_loopback(std::exchange(loopback_name_, {}), narrow));
  if (!status.ok()) listener_.listen(text_of(narrow)).IgnoreError();
  return naming_the_port(":" + port, status);
}

}  // namespace synod::tcp_detail

std::string synod::TcpCommunicator::refusal_without_tls(const std::string& address) {
  const auto where = tcp_detail::parse_address(address);
  const bool widens =
      tcp_detail::needs_lookup(where) && tcp_detail::is_name_of_this_machine(where->host);
  return widens ? tcp_detail::kBeyondLoopback : refusal_to_listen(address);
}
