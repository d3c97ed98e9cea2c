#include "common/listening.hpp"

#include <sys/resource.h>

#include <algorithm>

#include "common/addresses.hpp"

namespace examples {

using asio::ip::tcp;

absl::Status listen_at(tcp::acceptor& acceptor, const std::string& address) {
  const auto failed = [&](const std::string& why) {
    return absl::UnavailableError("cannot listen for clients at " + address + ": " + why);
  };
  const std::optional<HostAndPort> where = parse_host_and_port(address);
  if (!where.has_value()) return failed("it is not of the form HOST:PORT");
  asio::error_code error;
  tcp::resolver resolver(acceptor.get_executor());
  const auto found = resolver.resolve(where->host, where->port, tcp::resolver::passive, error);
  if (error) return failed(error.message());
  const tcp::endpoint endpoint = found.begin()->endpoint();
  acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  return error ? failed(error.message()) : absl::OkStatus();
}

std::string address_text(const tcp::endpoint& endpoint) {
  const std::string host = endpoint.address().to_string();
  const bool bracketed = endpoint.address().is_v6();
  return (bracketed ? '[' + host + ']' : host) + ':' + std::to_string(endpoint.port());
}

std::size_t clients_max(std::size_t wanted) {
  constexpr std::size_t kOwnDescriptors = 128;  // For the journal and the other nodes.
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return 512;
  limit.rlim_cur = limit.rlim_max;
  if (setrlimit(RLIMIT_NOFILE, &limit) != 0) (void)getrlimit(RLIMIT_NOFILE, &limit);
  const std::size_t descriptors = std::max<std::size_t>(limit.rlim_cur, 2 * kOwnDescriptors);
  return std::min(descriptors - kOwnDescriptors, wanted);
}

}  // namespace examples
