// A library for LD_PRELOAD. It refuses calls that ask for a thread, a descriptor, a directory or a
// lock, as the Plan in the file $SYNOD_LACK says. The test changes that file while the program
// runs.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdint>
#include <cstdlib>

namespace {

struct Plan {
  std::atomic<std::int64_t> countdown;  // The call that takes it to 0 fails.
  std::atomic<std::int64_t> repeats;    // So many more calls fail that would give the same error.
  std::atomic<std::int64_t> error;      // Of the first call that has failed; 0 before.
};

Plan& shared_plan() {
  static Plan* const kPlan = [] {
    const long file = ::syscall(SYS_openat, AT_FDCWD, std::getenv("SYNOD_LACK"), O_RDWR);
    void* const mapped = ::mmap(nullptr, sizeof(Plan), PROT_READ | PROT_WRITE, MAP_SHARED,
                                static_cast<int>(file), 0);
    if (mapped == MAP_FAILED) std::abort();
    ::close(static_cast<int>(file));
    return static_cast<Plan*>(mapped);
  }();
  return *kPlan;
}

bool is_refused(int error) {
  Plan& plan = shared_plan();
  if (plan.countdown > 0 && --plan.countdown == 0) {
    plan.error = error;
    return true;
  }
  return error == plan.error && plan.repeats-- > 0;
}

// An `error` of 0: the call asks for nothing.
template <class Result, class... Arguments>
Result ask(const char* name, int error, Result failure, Arguments... arguments) {
  if (error == 0 || !is_refused(error))
    return reinterpret_cast<Result (*)(Arguments...)>(::dlsym(RTLD_NEXT, name))(arguments...);
  errno = error;
  return failure;
}

int error_of_fcntl(int command, const void* argument) {
  if (command == F_DUPFD || command == F_DUPFD_CLOEXEC) return EMFILE;
  const bool sets_lock = command == F_SETLK || command == F_SETLKW || command == F_OFD_SETLK;
  return sets_lock && static_cast<const struct flock*>(argument)->l_type != F_UNLCK ? ENOLCK : 0;
}

}  // namespace

// The label gives the function its name in the C library, whose own declarations it thus avoids.
#define SYNOD_LACKS(name, error, failure, parameters, ...)               \
  extern "C" decltype(failure) lacking_##name parameters __asm__(#name); \
  decltype(failure) lacking_##name parameters { return ask(#name, error, failure, __VA_ARGS__); }

// NOLINTBEGIN(readability-identifier-length)
SYNOD_LACKS(pthread_create, EAGAIN, EAGAIN, (void* a, void* b, void* c, void* d), a, b, c, d)
SYNOD_LACKS(open, EMFILE, -1, (const char* a, int b, int c), a, b, c)
SYNOD_LACKS(open64, EMFILE, -1, (const char* a, int b, int c), a, b, c)
SYNOD_LACKS(openat, EMFILE, -1, (int a, const char* b, int c, int d), a, b, c, d)
SYNOD_LACKS(fopen, EMFILE, static_cast<void*>(nullptr), (const char* a, const char* b), a, b)
SYNOD_LACKS(fopen64, EMFILE, static_cast<void*>(nullptr), (const char* a, const char* b), a, b)
SYNOD_LACKS(opendir, EMFILE, static_cast<void*>(nullptr), (const char* a), a)
SYNOD_LACKS(socket, EMFILE, -1, (int a, int b, int c), a, b, c)
SYNOD_LACKS(accept4, EMFILE, -1, (int a, void* b, void* c, int d), a, b, c, d)
SYNOD_LACKS(epoll_create1, EMFILE, -1, (int a), a)
SYNOD_LACKS(eventfd, EMFILE, -1, (unsigned a, int b), a, b)
SYNOD_LACKS(timerfd_create, EMFILE, -1, (int a, int b), a, b)
SYNOD_LACKS(pipe, EMFILE, -1, (int* a), a)
SYNOD_LACKS(pipe2, EMFILE, -1, (int* a, int b), a, b)
SYNOD_LACKS(io_uring_queue_init, EMFILE, -EMFILE, (unsigned a, void* b, unsigned c), a, b, c)
SYNOD_LACKS(mkdir, ENOSPC, -1, (const char* a, unsigned b), a, b)
SYNOD_LACKS(flock, b == LOCK_UN ? 0 : ENOLCK, -1, (int a, int b), a, b)
SYNOD_LACKS(fcntl, error_of_fcntl(b, c), -1, (int a, int b, void* c), a, b, c)
SYNOD_LACKS(fcntl64, error_of_fcntl(b, c), -1, (int a, int b, void* c), a, b, c)
// NOLINTEND(readability-identifier-length)
