// Keeps the program's signals away from the library's threads.
#pragma once

#include <pthread.h>

#include <csignal>
#include <initializer_list>

namespace synod::posix {

// Blocks signals on this thread while it lives, and a thread that starts meanwhile inherits that.
// Otherwise such a thread would take a signal for which the program waits with sigwait() or a
// signalfd, and the default action would end the process. Signals that report a thread's own fault
// still reach a crash handler, and a profiler still gets its samples.
class BlockedSignals {
 public:
  BlockedSignals() {
    sigset_t blocked;
    ::sigfillset(&blocked);
    for (const int own : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGPROF, SIGSEGV, SIGSYS, SIGTRAP}) {
      ::sigdelset(&blocked, own);
    }
    ::pthread_sigmask(SIG_BLOCK, &blocked, &before_);
  }
  ~BlockedSignals() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }
  BlockedSignals(const BlockedSignals&) = delete;
  BlockedSignals& operator=(const BlockedSignals&) = delete;

 private:
  sigset_t before_ = {};
};

}  // namespace synod::posix
