#include "client/admin/admin_socket.hpp"

#include <sys/socket.h>

#include <functional>
#include <string_view>
#include <utility>

#include "client/admin/admin_commands.hpp"

namespace synod {
namespace {

// The command is still in the node's queue, so it has not failed for certain.
AdminTalks::Done with_unknown_effect(AdminTalks::Done done) {
  return [done = std::move(done)](std::string text) mutable {
    constexpr std::string_view kFailed = "failed";
    if (text.starts_with(kFailed)) text.replace(0, kFailed.size(), "unknown");
    done(std::move(text));
  };
}

// A name would need a lookup, which can block.
std::string account_at(asio::local::stream_protocol::socket& socket) {
  ucred peer{};
  socklen_t size = sizeof(peer);
  if (::getsockopt(socket.native_handle(), SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
    return "an unknown account of this machine";
  return "uid " + std::to_string(peer.uid) + " (process " + std::to_string(peer.pid) + ")";
}

}  // namespace

AdminSocket::AdminSocket(std::shared_ptr<watch::Watchdog> watchdog, NodeCorePtr core,
                         AdminPort::Commands commands)
    : watchdog_(std::move(watchdog)),
      commands_(std::move(commands)),
      core_(std::move(core)),
      listener_(watchdog_->executor()),
      timer_(watchdog_->executor()) {}

absl::Status AdminSocket::listen(const std::string& path) {
  absl::Status status = listener_.listen(path);
  if (!status.ok()) return status;
  post_to(watchdog_->executor(), [self = shared_from_this()] {
    self->listener_.start(std::bind_front(&AdminSocket::admit, self));
  });
  return status;
}

void AdminSocket::close() {
  watchdog_->run_and_wait([this] {
    listener_.close();
    talks_.close();
    timer_.cancel();
    core_.reset();
  });
}

void AdminSocket::admit(asio::local::stream_protocol::socket socket) {
  const std::string who = account_at(socket);
  // A talk owns this function, and `pending_` owns the talk.
  talks_.admit(std::move(socket),
               [weak = weak_from_this(), who](const std::string& line, AdminTalks::Done done) {
                 const auto self = weak.lock();
                 if (self == nullptr) return;
                 AdminPort::log_command(*self->core_, who, line);
                 self->run(line, std::move(done));
               });
}

void AdminSocket::run(const std::string& line, AdminTalks::Done done) {
  pending_.emplace(++commands_begun_, Pending{line, std::move(done)});
  if (pending_.size() == 1) look_later();
  AdminTalks::Done back = answer_to(commands_begun_);
  if (is_stuck(*core_)) return run_admin_command(core_, line, std::move(back));
  post_to(core_->executor(), [commands = commands_, line, back = std::move(back)]() mutable {
    commands(line, std::move(back));
  });
}

// Any thread may call the result.
AdminTalks::Done AdminSocket::answer_to(std::uint64_t number) {
  return [self = shared_from_this(), number](std::string text) {
    post_to(self->watchdog_->executor(), [self, number, text = std::move(text)]() mutable {
      self->answer(number, std::move(text));
    });
  };
}

// The first answer counts.
void AdminSocket::answer(std::uint64_t number, std::string text) {
  if (auto waiting = pending_.extract(number)) waiting.mapped().done(std::move(text));
}

void AdminSocket::look_later() {
  timer_.expires_after(watch::kLookEvery / 2);
  timer_.async_wait([self = shared_from_this()](const asio::error_code& cancelled) {
    if (cancelled || self->core_ == nullptr) return;
    if (is_stuck(*self->core_)) self->overtake();
    if (!self->pending_.empty()) self->look_later();
  });
}

// Other commands go on waiting: a long snapshot is a stall too, and its caller wants the result.
void AdminSocket::overtake() {
  for (const auto& [number, waiting] : pending_) {
    if (!works_while_stuck(waiting.line)) continue;
    run_admin_command(core_, waiting.line, with_unknown_effect(answer_to(number)));
  }
}

}  // namespace synod
