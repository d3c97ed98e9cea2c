#include "service_manager.hpp"

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <string>
#include <string_view>

namespace synod::service_manager {
namespace {

// One datagram is all that the protocol needs, so no server has to link libsystemd.
void notify(std::string_view message) {
  const char* const variable = std::getenv("NOTIFY_SOCKET");
  const std::string_view path = variable != nullptr ? variable : "";
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = {}};
  const bool is_abstract = path.starts_with('@');
  if (!(is_abstract || path.starts_with('/')) || path.size() >= sizeof(address.sun_path)) return;
  path.copy(address.sun_path, path.size());
  if (is_abstract) address.sun_path[0] = 0;
  const int sender = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (sender < 0) return;
  (void)::sendto(sender, message.data(), message.size(), MSG_NOSIGNAL,
                 reinterpret_cast<const sockaddr*>(&address),
                 static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size()));
  ::close(sender);
}

}  // namespace

void report_ready() { notify("READY=1"); }

// A unit with Type=notify-reload needs the time, by CLOCK_MONOTONIC.
void report_reloading() {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  notify("RELOADING=1\nMONOTONIC_USEC=" + std::to_string(now / std::chrono::microseconds(1)));
}

void report_stopping() { notify("STOPPING=1"); }

}  // namespace synod::service_manager
