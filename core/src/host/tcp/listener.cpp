#include <synod/listener.hpp>

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <optional>
#include <type_traits>
#include <vector>

#include <absl/cleanup/cleanup.h>
#include <asio/basic_socket_acceptor.hpp>
#include <asio/basic_waitable_timer.hpp>

#include <synod/destinations.hpp>

#include "host/shared/owner_check.hpp"
#include "host/tcp/name_lookup.hpp"
#include "host/tcp/socket_error.hpp"
#include "host/tcp/stream.hpp"
#include "host/tcp/tcp_address.hpp"

namespace synod {
namespace {

using UnixProtocol = asio::local::stream_protocol;

// A failed accept fails again at once, so without a pause the loop would use a whole processor.
constexpr std::chrono::milliseconds kAcceptPause(50);

// A script may put any host in brackets. A member's address has them only around IPv6.
std::string without_needless_brackets(std::string address) {
  const std::size_t colon = address.find(':');
  if (!address.starts_with('[') || colon == std::string::npos || address[colon - 1] != ']') {
    return address;
  }
  return address.erase(colon - 1, 1).erase(0, 1);
}

template <class Executor>
absl::Status take_address(const std::string& address, Callers callers,
                          asio::basic_socket_acceptor<asio::ip::tcp, Executor>& acceptor) {
  const auto where = tcp_detail::parse_address(without_needless_brackets(address));
  if (!where.has_value()) return absl::InvalidArgumentError("it is not of the form HOST:PORT");
  return tcp_detail::listen_at(*where, callers, acceptor);
}

// Whether `path` is a socket at which no process listens.
bool is_abandoned_socket(const std::string& path, const asio::any_io_executor& executor) {
  struct stat file = {};
  if (lstat(path.c_str(), &file) != 0 || !S_ISSOCK(file.st_mode)) return false;
  UnixProtocol::socket probe(executor);
  asio::error_code error = open_socket(probe, UnixProtocol());
  if (!error) (void)probe.connect(UnixProtocol::endpoint(path), error);
  return error == asio::error::connection_refused;
}

// The permissions are set between bind and listen, when nobody can connect yet.
asio::error_code listen_privately(const std::string& path, UnixProtocol::acceptor& acceptor) {
  asio::error_code error = open_socket(acceptor, UnixProtocol());
  if (!error) (void)acceptor.bind(UnixProtocol::endpoint(path), error);
  if (error) return error;
  if (chmod(path.c_str(), S_IRUSR | S_IWUSR) != 0) error.assign(errno, asio::system_category());
  if (!error) (void)acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (error) unlink(path.c_str());
  return error;
}

absl::Status take_address(const std::string& path, Callers /*callers*/,
                          UnixProtocol::acceptor& acceptor) {
  static_assert(kSocketPathBytesMax < sizeof(sockaddr_un::sun_path) - 1);
  if (path.empty() || path.size() > kSocketPathBytesMax) {
    return absl::InvalidArgumentError("the path needs 1 to " + std::to_string(kSocketPathBytesMax) +
                                      " bytes");
  }
  if (is_abandoned_socket(path, acceptor.get_executor())) unlink(path.c_str());
  const asio::error_code error = listen_privately(path, acceptor);
  if (error == asio::error::address_in_use) {
    return absl::UnavailableError(
        "another process listens there, or the file is not a socket: choose another path");
  }
  return error ? absl::UnavailableError(error.message()) : absl::OkStatus();
}

}  // namespace

// Each listen() makes a new one, so a handler from before a close() never sees an open acceptor.
template <class Socket>
struct BasicListener<Socket>::Opening {
  using Clock = std::chrono::steady_clock;

  explicit Opening(const Executor& executor) : acceptor(executor), pause(executor) {}

  // Asio's accept cannot set close-on-exec, and another thread may start a program at any moment.
  asio::error_code take(Socket& socket) {
    Endpoint caller;
    auto size = static_cast<socklen_t>(caller.capacity());
    const int taken = ::accept4(acceptor.native_handle(), caller.data(), &size, SOCK_CLOEXEC);
    if (taken < 0) return {errno, asio::error::get_system_category()};
    asio::error_code failure;
    socket.assign(caller.protocol(), taken, failure);
    if (failure) ::close(taken);
    return failure;
  }

  // NOLINTNEXTLINE(readability-redundant-typename): g++ needs it in a template argument.
  asio::basic_socket_acceptor<typename Socket::protocol_type, Executor> acceptor;
  asio::basic_waitable_timer<Clock, asio::wait_traits<Clock>, Executor> pause;
  asio::error_code error;                             // Of the last accept that failed.
  std::optional<tcp_detail::OwnerCheck> owner_check;  // Empty if anyone may call.
};

// Only its one pending handler owns it. If the listener did, functions that own the listener would
// form a cycle, which would outlive an io_context that ends before close().
template <class Socket>
class BasicListener<Socket>::Loop : public std::enable_shared_from_this<Loop> {
 public:
  Loop(std::shared_ptr<Opening> opening, absl::AnyInvocable<void(Socket)> on_connection,
       absl::AnyInvocable<void()> on_shortage,
       absl::AnyInvocable<void(const std::string&)> on_refused)
      : opening_(std::move(opening)),
        on_connection_(std::move(on_connection)),
        on_shortage_(std::move(on_shortage)),
        on_refused_(std::move(on_refused)) {}

  void accept() {
    if (!goes_on()) return;
    opening_->acceptor.async_wait(
        asio::socket_base::wait_read,
        [self = this->shared_from_this()](const asio::error_code& error) { self->take(error); });
  }

 private:
  [[nodiscard]] bool goes_on() const { return opening_->acceptor.is_open(); }

  void take(asio::error_code error) {
    if (!goes_on()) return;
    Socket socket(opening_->acceptor.get_executor());
    if (!error) error = opening_->take(socket);
    const bool has_left =
        error == asio::error::would_block || error == asio::error::connection_aborted;
    if (has_left) return accept();
    if (error) {
      opening_->error = error;
      return pause();
    }
    const absl::Cleanup go_on = [this] { accept(); };
    const auto& check = opening_->owner_check;
    const auto objection = check ? check->of_accepted(socket.native_handle()) : std::nullopt;
    if (!objection.has_value()) return on_connection_(std::move(socket));
    if (!objection->has_left && on_refused_ != nullptr) on_refused_(objection->text);
  }

  void pause() {
    const absl::Cleanup go_on = [this] { wait(); };
    if (on_shortage_ != nullptr) on_shortage_();
  }

  void wait() {
    if (!goes_on()) return;
    opening_->pause.expires_after(kAcceptPause);
    opening_->pause.async_wait(
        [self = this->shared_from_this()](const asio::error_code&) { self->accept(); });
  }

  std::shared_ptr<Opening> opening_;
  absl::AnyInvocable<void(Socket)> on_connection_;
  absl::AnyInvocable<void()> on_shortage_;
  absl::AnyInvocable<void(const std::string&)> on_refused_;
};

template <class Socket>
absl::Status BasicListener<Socket>::listen(const std::string& address) {
  if (is_open()) return absl::FailedPreconditionError("the port listens already");
  auto opening = std::make_shared<Opening>(executor_);
  if (absl::Status taken = take_address(address, callers_, opening->acceptor); !taken.ok())
    return taken;
  if (callers_ == Callers::kOwner && std::is_same_v<Endpoint, asio::ip::tcp::endpoint>) {
    if (const asio::error_code lack = opening->owner_check.emplace().shortage())
      return tcp_detail::socket_failure(lack);
  }
  asio::error_code ignored;
  opening->acceptor.non_blocking(true, ignored);
  endpoint_ = opening->acceptor.local_endpoint(ignored);
  opening_ = std::move(opening);
  return absl::OkStatus();
}

template <class Socket>
void BasicListener<Socket>::start(absl::AnyInvocable<void(Socket)> on_connection,
                                  absl::AnyInvocable<void()> on_shortage,
                                  absl::AnyInvocable<void(const std::string&)> on_refused) {
  if (!is_open()) return;
  std::make_shared<Loop>(opening_, std::move(on_connection), std::move(on_shortage),
                         std::move(on_refused))
      ->accept();
}

template <class Socket>
asio::error_code BasicListener<Socket>::accept_error() const {
  return is_open() ? opening_->error : asio::error_code();
}

template <class Socket>
void BasicListener<Socket>::close() {
  const std::shared_ptr<Opening> opening = std::exchange(opening_, nullptr);
  if (opening == nullptr) return;
  // First, because another process may replace the file as soon as nothing listens at it.
  if constexpr (std::is_same_v<Endpoint, UnixProtocol::endpoint>) unlink(endpoint_.path().c_str());
  asio::error_code ignored;
  opening->acceptor.close(ignored);
  opening->pause.cancel();
  opening->owner_check.reset();
}

template class BasicListener<asio::ip::tcp::socket>;
template class BasicListener<UnixProtocol::socket>;
template class BasicListener<tcp_detail::Socket>;

std::string address_text(const asio::ip::tcp::endpoint& endpoint) {
  return tcp_detail::text_of(endpoint);
}

std::string refusal_of_caller(int socket) {
  const auto objection = tcp_detail::OwnerCheck().of_accepted(socket);
  return objection.has_value() ? objection->text : "";
}

std::string refusal_to_listen(const std::string& address) {
  const auto where = tcp_detail::parse_address(without_needless_brackets(address));
  if (!where.has_value()) return {};
  if (where->host.empty()) return tcp_detail::kBeyondLoopback;
  asio::error_code ignored;
  const auto number = tcp_detail::numeric_endpoint(*where);
  const auto places =
      number.has_value() ? std::vector{*number} : tcp_detail::look_up(*where, ignored);
  return std::ranges::all_of(places, tcp_detail::is_on_loopback) ? "" : tcp_detail::kBeyondLoopback;
}

}  // namespace synod
