#include "cluster/bare.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "cluster/closed_loop.hpp"
#include "cluster/kept_log.hpp"

namespace synod::bench {
namespace {

constexpr std::size_t kAnswerBytes = 8;
constexpr std::size_t kReadBytes = 64u << 10;
// How far the slower follower may fall behind.
constexpr std::uint64_t kBehindMax = 16'384;
constexpr std::uint64_t kBehindBytesMax = 32u << 20;  // As much as a node queues for a peer.

template <class Result>
Result must(Result result, const char* what) {
  if (result < 0) {
    std::perror(what);
    std::exit(1);
  }
  return result;
}

// A file that was written before, and is overwritten in a circle, past the page cache if it can be.
class BareLog {
 public:
  // Without a path, it writes nothing.
  explicit BareLog(const std::string& path) {
    if (path.empty()) return;
    file_ = must(open(path.c_str(), O_RDWR | O_CREAT | O_DSYNC | O_CLOEXEC, 0600), "open");
    bytes_ = std::make_unique<Content>();
    must(pwrite(file_, bytes_.get(), sizeof(Content), 0), "write");
    if (fcntl(file_, F_SETFL, O_DIRECT) != 0) std::perror("the bare log is buffered");
    if (pwrite(file_, bytes_.get(), sector_, 0) < 0) sector_ = alignof(Content);
  }

  void write(std::size_t bytes) {
    for (std::size_t left = bytes; file_ >= 0 && left > 0;) {
      const std::size_t size =
          std::min((left + sector_ - 1) / sector_ * sector_, sizeof(Content) - at_);
      must(pwrite(file_, bytes_.get(), size, static_cast<off_t>(at_)), "write");
      at_ = (at_ + size) % sizeof(Content);
      left -= std::min(left, size);
    }
  }

 private:
  struct alignas(4096) Content {
    Content() { bytes.fill('l'); }
    std::array<char, 16u << 20> bytes;
  };

  int file_ = -1;
  std::unique_ptr<Content> bytes_;
  std::size_t sector_ = 512;
  std::size_t at_ = 0;
};

// The leader of the fan-out. Messages are alike, so that what is unsent is a number of bytes.
class Leader {
 public:
  Leader(Control& control, const FanOut& plan, int first, int second)
      : control_(control),
        bytes_(plan.bytes),
        log_(plan.log),
        poll_(must(epoll_create1(EPOLL_CLOEXEC), "epoll_create1")) {
    if (plan.keeps) kept_.emplace(bytes_);
    followers_[0].socket = first;
    followers_[1].socket = second;
    watch(control.descriptor(), EPOLLIN, EPOLL_CTL_ADD);
    for (const Follower& follower : followers_) {
      must(fcntl(follower.socket, F_SETFL, O_NONBLOCK), "fcntl");
      watch(follower.socket, EPOLLIN, EPOLL_CTL_ADD);
    }
  }

  [[noreturn]] void run() {
    for (;;) {
      fill();
      epoll_event events[3];
      const int count = epoll_wait(poll_, events, 3, -1);
      for (int i = 0; i < count; ++i) on(events[i]);
    }
  }

 private:
  struct Follower {
    int socket = -1;
    std::uint64_t unsent = 0;    // Bytes.
    std::uint64_t received = 0;  // Bytes of answers.
    bool waits_for_room = false;
  };

  void watch(int socket, std::uint32_t events, int how) {
    epoll_event event = {};
    event.events = events;
    event.data.fd = socket;
    must(epoll_ctl(poll_, how, socket, &event), "epoll_ctl");
  }

  void fill() {
    const std::uint64_t slower = std::min(followers_[0].received, followers_[1].received);
    const std::uint32_t count = loop_.missing();
    const std::uint64_t behind = sent_ - slower / kAnswerBytes;
    if (count == 0 || behind > kBehindMax || behind * bytes_ > kBehindBytesMax) return;
    began_.insert(began_.end(), count, monotonic_now());
    loop_.begin(count);
    for (std::uint64_t number = sent_; kept_.has_value() && number < sent_ + count; ++number) {
      kept_->write(number);
      kept_->check(number);
    }
    sent_ += count;
    for (Follower& follower : followers_) {
      follower.unsent += count * bytes_;
      flush(follower);
    }
    log_.write(count * bytes_);
  }

  void flush(Follower& follower) {
    while (follower.unsent > 0) {
      const std::span<const std::byte> source =
          kept_.has_value() ? kept_->from(sent_ * bytes_ - follower.unsent) : messages_;
      const std::size_t part = std::min<std::size_t>(follower.unsent, source.size());
      const ssize_t written = ::send(follower.socket, source.data(), part, MSG_NOSIGNAL);
      if (written < 0 && errno != EAGAIN) _exit(0);
      if (written < 0) break;
      follower.unsent -= static_cast<std::uint64_t>(written);
    }
    if (follower.waits_for_room != (follower.unsent > 0)) {
      follower.waits_for_room = follower.unsent > 0;
      const std::uint32_t room = follower.waits_for_room ? std::uint32_t{EPOLLOUT} : 0;
      watch(follower.socket, EPOLLIN | room, EPOLL_CTL_MOD);
    }
  }

  void on(const epoll_event& event) {
    if (event.data.fd == control_.descriptor()) return obey();
    Follower& follower = followers_[event.data.fd == followers_[0].socket ? 0 : 1];
    if ((event.events & EPOLLOUT) != 0) flush(follower);
    if ((event.events & ~std::uint32_t{EPOLLOUT}) != 0) read_answers(follower);
  }

  void read_answers(Follower& follower) {
    const ssize_t got = recv(follower.socket, answers_.data(), answers_.size(), 0);
    if (got == 0) _exit(0);
    follower.received += static_cast<std::uint64_t>(std::max<ssize_t>(got, 0));
    if (follower.received / kAnswerBytes <= settled_) return;
    const std::int64_t now = monotonic_now();
    for (; settled_ < follower.received / kAnswerBytes; ++settled_) {
      if (kept_.has_value()) kept_->read(settled_);
      loop_.end(began_.front(), now, true);
      began_.pop_front();
    }
  }

  void obey() {
    Command command;
    if (!control_.receive(command, false)) return;
    if (command.order == Order::kLoad) loop_.set(command.value);
    if (command.order == Order::kSample) control_.answer(loop_.sample());
  }

  Control& control_;
  std::size_t bytes_;  // Of a message.
  BareLog log_;
  std::optional<KeptLog> kept_;
  int poll_;
  std::array<Follower, 2> followers_;
  ClosedLoop loop_;
  std::uint64_t sent_ = 0;
  std::uint64_t settled_ = 0;
  std::deque<std::int64_t> began_;
  std::vector<std::byte> messages_ = std::vector<std::byte>(1u << 20, std::byte{'m'});
  std::vector<char> answers_ = std::vector<char>(kReadBytes);
};

}  // namespace

Connection::Connection() {
  const int listener = must(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), "socket");
  sockaddr_in address = {};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof(address);
  auto* const generic = reinterpret_cast<sockaddr*>(&address);
  must(bind(listener, generic, size), "bind");
  must(listen(listener, 1), "listen");
  must(getsockname(listener, generic, &size), "getsockname");
  near = must(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), "socket");
  must(connect(near, generic, size), "connect");
  far = must(accept(listener, nullptr, nullptr), "accept");
  close(listener);
  const int on = 1;
  for (const int end : {near, far}) {
    must(setsockopt(end, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on)), "TCP_NODELAY");
  }
}

void run_fan_out_leader(Control& control, const FanOut& plan, int first, int second) {
  Leader leader(control, plan, first, second);
  control.answer({});
  leader.run();
}

void run_fan_out_follower(Control& control, const FanOut& plan, int socket) {
  BareLog file(plan.log);
  std::optional<KeptLog> kept;
  if (plan.keeps) kept.emplace(plan.bytes);
  // One write takes all that has arrived.
  std::vector<std::byte> buffer(plan.log.empty() && plan.bytes == kMessageBytes ? kReadBytes
                                                                                : 1u << 20);
  const std::vector<char> answers(buffer.size() / kMessageBytes * kAnswerBytes + kAnswerBytes);
  control.answer({});
  for (std::uint64_t received = 0;;) {
    const std::span<std::byte> room = kept.has_value() ? kept->from(received) : buffer;
    const ssize_t got = recv(socket, room.data(), std::min(room.size(), buffer.size()), 0);
    if (got <= 0) _exit(0);
    const std::uint64_t first = received / plan.bytes;
    received += static_cast<std::uint64_t>(got);
    const std::uint64_t whole = received / plan.bytes - first;
    for (std::uint64_t i = 0; kept.has_value() && i < whole; ++i) kept->check(first + i);
    file.write(whole * plan.bytes);
    if (whole > 0 && ::send(socket, answers.data(), whole * kAnswerBytes, MSG_NOSIGNAL) < 0)
      _exit(0);
    for (std::uint64_t i = 0; kept.has_value() && i < whole; ++i) kept->read(first + i);
  }
}

void run_syncs(Control& control, const std::string& path) {
  constexpr std::size_t kFileBytes = 16u << 20;
  const std::vector<char> whole(kFileBytes, 's');
  const int file = must(open(path.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600), "open");
  must(pwrite(file, whole.data(), whole.size(), 0), "write");
  must(fsync(file), "fsync");
  ClosedLoop loop;
  std::size_t at = 0;
  Command command;
  control.answer({});
  for (;;) {
    if (control.receive(command, loop.missing() == 0)) {
      if (command.order == Order::kLoad) loop.set(std::min(command.value, 1u));
      if (command.order == Order::kSample) control.answer(loop.sample());
      continue;
    }
    const std::int64_t began_at = monotonic_now();
    loop.begin();
    must(pwrite(file, whole.data(), kMessageBytes, static_cast<off_t>(at)), "write");
    must(fdatasync(file), "fdatasync");
    loop.end(began_at, monotonic_now(), true);
    at = (at + kMessageBytes) % kFileBytes;
  }
}

}  // namespace synod::bench
