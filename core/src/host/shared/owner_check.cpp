#include "host/shared/owner_check.hpp"

#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <limits>
#include <system_error>

#include <synod/log.hpp>

#include "host/shared/unmapped_address.hpp"

namespace synod::tcp_detail {
namespace {

// With it, a lookup also finds a socket that is bound to that interface.
constexpr std::uint32_t kLoopbackInterface = 1;

bool is_shortage(int error) {
  return error == EMFILE || error == ENFILE || error == ENOMEM || error == ENOBUFS;
}

// `get` is getsockname or getpeername.
std::optional<asio::ip::tcp::endpoint> end_of(int socket, int (*get)(int, sockaddr*, socklen_t*)) {
  asio::ip::tcp::endpoint end;
  auto size = static_cast<socklen_t>(end.capacity());
  if (get(socket, end.data(), &size) != 0) return std::nullopt;
  return asio::ip::tcp::endpoint(unmapped(end.address()), end.port());
}

void copy_address(const asio::ip::address& address, void* target) {
  if (address.is_v4()) {
    std::memcpy(target, address.to_v4().to_bytes().data(), sizeof(in_addr));
  } else {
    std::memcpy(target, address.to_v6().to_bytes().data(), sizeof(in6_addr));
  }
}

// A user namespace shows all users that it does not map as one, usually as nobody.
bool stands_for_unmapped_users(uid_t user) {
  uid_t overflow = 0;
  if (!(std::ifstream("/proc/sys/kernel/overflowuid") >> overflow) || user != overflow)
    return false;
  std::uint32_t inside = 0;
  std::uint32_t outside = 0;
  std::uint32_t count = 0;
  std::ifstream("/proc/self/uid_map") >> inside >> outside >> count;
  return count != std::numeric_limits<std::uint32_t>::max();
}

void warn_of_unnamed_users() {
  static std::atomic<bool> has_warned = false;
  if (has_warned.exchange(true)) return;
  write_log({.level = LogLevel::kWarning,
             .text = "this system cannot name the user at the other end of a connection "
                     "(NETLINK_SOCK_DIAG), so without TLS every user of this machine is trusted",
             .fields = {{"event", "warning"}}});
}

std::optional<OwnerCheck::Objection> objection_to(uid_t user) {
  if (user == 0) return std::nullopt;
  if (user != ::geteuid()) {
    return OwnerCheck::Objection{"it runs as user " + std::to_string(user) +
                                 ", but without TLS this process trusts only its own user and "
                                 "root: run both as one user, use TLS, or pass --insecure "
                                 "(allow_plain)"};
  }
  static const bool is_ambiguous = stands_for_unmapped_users(user);
  if (is_ambiguous) warn_of_unnamed_users();
  return std::nullopt;
}

}  // namespace

OwnerCheck::OwnerCheck()
    : netlink_(::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG)),
      error_(netlink_.is_open() ? 0 : errno) {}

asio::error_code OwnerCheck::shortage() const {
  return {is_shortage(error_) ? error_ : 0, asio::error::get_system_category()};
}

std::optional<OwnerCheck::Objection> OwnerCheck::check(int socket, bool is_dialled) const {
  Objection left{"it closed the connection", true};
  const std::optional<Endpoint> own = end_of(socket, ::getsockname);
  const std::optional<Endpoint> other = end_of(socket, ::getpeername);
  if (!own.has_value() || !other.has_value()) return left;
  // A call has no user until it is accepted, so the listener's counts. That comes first: a call
  // that still waits afterwards cannot belong to an earlier listener.
  const Found listener = is_dialled ? find(*other, Endpoint(other->protocol(), 0)) : Found();
  Found found = find(*other, *own);
  if (found.has_value() && (found->idiag_inode == 0 || found->idiag_state == TCP_LISTEN)) {
    const std::uint8_t state = found->idiag_state;
    const bool waits = state == TCP_ESTABLISHED || state == TCP_SYN_RECV || state == TCP_LISTEN;
    // The kernel shows a closed socket as root's.
    if (!waits) return left;
    // A listener on all interfaces also matches the address of another machine.
    const bool is_here = state != TCP_LISTEN || other->address().is_loopback();
    found = is_dialled && is_here ? listener : std::unexpected(ENOENT);
  }
  if (found.has_value()) return objection_to(found->idiag_uid);
  const bool is_local = other->address().is_loopback();
  if (is_local && is_unsupported(found.error())) {
    warn_of_unnamed_users();
    return std::nullopt;
  }
  if (is_shortage(found.error()) || (is_local && found.error() != ENOENT))
    return Objection{"its user is unknown: " + std::generic_category().message(found.error())};
  if (!end_of(socket, ::getpeername).has_value()) return left;
  return Objection{
      "it is not a process of this machine: use TLS, or pass --insecure (allow_plain)"};
}

OwnerCheck::Found OwnerCheck::find(const Endpoint& local, const Endpoint& remote) const {
  inet_diag_req_v2 question = {};
  question.sdiag_family = static_cast<std::uint8_t>(local.protocol().family());
  question.sdiag_protocol = IPPROTO_TCP;
  question.id.idiag_sport = htons(local.port());
  question.id.idiag_dport = htons(remote.port());
  copy_address(local.address(), question.id.idiag_src);
  copy_address(remote.address(), question.id.idiag_dst);
  question.id.idiag_if = kLoopbackInterface;
  question.id.idiag_cookie[0] = INET_DIAG_NOCOOKIE;
  question.id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
  return ask(question, 0);
}

// The kernel answers within send(), with one message.
OwnerCheck::Found OwnerCheck::ask(const inet_diag_req_v2& question, std::uint16_t flags) const {
  if (error_ != 0) return std::unexpected(error_);
  struct {
    nlmsghdr head;
    inet_diag_req_v2 body;
  } request = {{}, question};
  request.head.nlmsg_len = sizeof(request);
  request.head.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.head.nlmsg_flags = NLM_F_REQUEST | flags;
  struct {
    nlmsghdr head;
    inet_diag_msg body;
  } answer = {};
  if (::send(netlink_.number(), &request, sizeof(request), 0) < 0 ||
      ::recv(netlink_.number(), &answer, sizeof(answer), MSG_DONTWAIT) < 0)
    return std::unexpected(errno);
  if (answer.head.nlmsg_type == SOCK_DIAG_BY_FAMILY) return answer.body;
  int negated = 0;  // NLMSG_ERROR and NLMSG_DONE both begin with it.
  std::memcpy(&negated, &answer.body, sizeof(negated));
  return std::unexpected(-negated);
}

// A kernel without the module tcp_diag says ENOENT of every socket, and also of an empty list.
bool OwnerCheck::is_unsupported(int error) const {
  // These come from a sandbox or a filter of system calls. Any other error may pass, and must not
  // let a stranger in.
  constexpr std::array kLasting = {EAFNOSUPPORT, EPROTONOSUPPORT, ESOCKTNOSUPPORT, EOPNOTSUPP,
                                   ENOSYS,       EINVAL,          EPERM,           EACCES};
  if (error != ENOENT) return std::ranges::contains(kLasting, error);
  inet_diag_req_v2 no_states = {};
  no_states.sdiag_family = AF_INET;
  no_states.sdiag_protocol = IPPROTO_TCP;
  return ask(no_states, NLM_F_DUMP).error_or(0) == ENOENT;
}

}  // namespace synod::tcp_detail
