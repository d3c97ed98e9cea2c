#include "store/node/gentle_stop.hpp"

#include <csignal>

#include <sys/signalfd.h>

namespace store {
namespace {

constexpr std::chrono::milliseconds kPause(5);

sigset_t stop_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGINT);
  return signals;
}

void mask_signals(int how) {
  const sigset_t signals = stop_signals();
  pthread_sigmask(how, &signals, nullptr);
}

}  // namespace

void GentleStop::block_signals() { mask_signals(SIG_BLOCK); }

GentleStop::GentleStop(const asio::any_io_executor& executor, Server& server, Port& port,
                       synod::Duration patience)
    : server_(server), port_(port), pending_(executor), timer_(executor) {
  const sigset_t signals = stop_signals();
  const int descriptor = signalfd(-1, &signals, SFD_CLOEXEC);
  if (descriptor < 0) {
    mask_signals(SIG_UNBLOCK);
    return;
  }
  pending_.assign(descriptor);
  pending_.async_wait(pending_.wait_read, [this, patience](const asio::error_code& cancelled) {
    if (cancelled) return;
    port_.stop_accepting();
    server_.begin_stop();
    wait_for_clients(std::chrono::steady_clock::now() + patience);
  });
}

void GentleStop::cancel() {
  asio::error_code ignored;
  (void)pending_.close(ignored);
  timer_.cancel();
}

void GentleStop::wait_for_clients(std::chrono::steady_clock::time_point deadline) {
  if (server_.has_finished() || std::chrono::steady_clock::now() >= deadline)
    return mask_signals(SIG_UNBLOCK);
  timer_.expires_after(kPause);
  timer_.async_wait([this, deadline](const asio::error_code& cancelled) {
    if (!cancelled) wait_for_clients(deadline);
  });
}

}  // namespace store
