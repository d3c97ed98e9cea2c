#include "host/tcp/name_lookup.hpp"

#include <netdb.h>

#include <cerrno>
#include <cstring>
#include <memory>
#include <string>
#include <system_error>

#include "base/add_once.hpp"
#include "host/posix/start_thread.hpp"
#include "host/tcp/socket_error.hpp"

namespace synod::tcp_detail {
namespace {

class LookupCategory final : public std::error_category {
 public:
  [[nodiscard]] const char* name() const noexcept override { return "getaddrinfo"; }
  [[nodiscard]] std::string message(int error) const override { return ::gai_strerror(error); }
};

std::string cannot_look_up(const HostAndPort& where) {
  return "cannot look up \"" + where.host + "\": ";
}

absl::Status failed_lookup(const HostAndPort& where, const std::string& why) {
  return absl::UnavailableError(cannot_look_up(where) + why);
}

}  // namespace

std::vector<asio::ip::tcp::endpoint> look_up(const HostAndPort& where, asio::error_code& error) {
  // Never destroyed, because a lookup may end while the process exits.
  static const LookupCategory& category = *new LookupCategory();
  addrinfo wanted = {};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* first = nullptr;
  const char* const host = where.host.empty() ? nullptr : where.host.c_str();
  const int result = ::getaddrinfo(host, where.port.c_str(), &wanted, &first);
  error = result == EAI_SYSTEM ? asio::error_code(errno, std::generic_category())
                               : asio::error_code(result, category);
  if (result != 0) return {};
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> list(first, ::freeaddrinfo);
  std::vector<asio::ip::tcp::endpoint> found;
  for (const addrinfo* each = first; each != nullptr; each = each->ai_next) {
    asio::ip::tcp::endpoint endpoint;
    if (each->ai_addrlen > endpoint.capacity()) continue;
    std::memcpy(endpoint.data(), each->ai_addr, each->ai_addrlen);
    add_once(found, endpoint);
  }
  return found;
}

absl::Status unanswered_lookup(const HostAndPort& where) {
  return failed_lookup(where, "the name server has not answered");
}

NameLookup::NameLookup(const HostAndPort& where) {
  const auto promise = std::make_shared<std::promise<Endpoints>>();
  answer_ = promise->get_future();
  const absl::Status started = posix::start_errand([promise, where] {
    asio::error_code error;
    const auto found = look_up(where, error);
    promise->set_value(found.empty() ? Endpoints(socket_failure(error, cannot_look_up(where)))
                                     : found);
  });
  if (!started.ok()) promise->set_value(failed_lookup(where, std::string(started.message())));
}

std::optional<Endpoints> NameLookup::take(Duration patience) {
  if (answer_.wait_for(patience) != std::future_status::ready) return std::nullopt;
  return answer_.get();
}

}  // namespace synod::tcp_detail
