#include "broadcast/src/standard_input.hpp"

#include <sys/epoll.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

#include <asio/post.hpp>

namespace broadcast {
namespace {

int open_poller() {
  const int poller = epoll_create1(EPOLL_CLOEXEC);
  if (poller < 0) throw std::system_error(errno, std::generic_category(), "epoll");
  return poller;
}

}  // namespace

StandardInput::StandardInput(asio::io_context& io) : poller_(io, open_poller()) {
  epoll_event event{.events = EPOLLIN, .data = {}};
  is_always_ready_ = epoll_ctl(poller_.native_handle(), EPOLL_CTL_ADD, STDIN_FILENO, &event) != 0;
}

void StandardInput::read(std::function<void(std::string_view, int)> done) {
  auto on_ready = [this, done = std::move(done)](const asio::error_code& = {}) mutable {
    if (!poller_.is_open()) return;
    epoll_event event{};
    if (!is_always_ready_ && epoll_wait(poller_.native_handle(), &event, 1, 0) != 1) {
      return read(std::move(done));
    }
    const ssize_t size = ::read(STDIN_FILENO, buffer_.data(), buffer_.size());
    size < 0 ? done({}, errno) : done({buffer_.data(), static_cast<std::size_t>(size)}, 0);
  };
  if (is_always_ready_) return asio::post(poller_.get_executor(), std::move(on_ready));
  poller_.async_wait(asio::posix::stream_descriptor::wait_read, std::move(on_ready));
}

void StandardInput::close() {
  asio::error_code ignored;
  poller_.close(ignored);
}

}  // namespace broadcast
