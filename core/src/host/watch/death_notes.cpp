#include "host/watch/death_notes.hpp"

#include <link.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <fstream>
#include <utility>

#include <synod/hash.hpp>

#include "host/watch/used_holds.hpp"

namespace synod::watch {
namespace {

constexpr int kDeathsForHold = 2;

struct FatalSignal {
  int number;
  const char* name;
};
constexpr std::array<FatalSignal, 5> kFatalSignals = {{{SIGABRT, "SIGABRT"},
                                                       {SIGBUS, "SIGBUS"},
                                                       {SIGFPE, "SIGFPE"},
                                                       {SIGILL, "SIGILL"},
                                                       {SIGSEGV, "SIGSEGV"}}};

// Globals, because a handler is a plain function.
std::array<struct sigaction, NSIG> g_earlier_actions;
void (*g_on_fatal)(int) = nullptr;

// After the return, a fault repeats by itself. A signal that was sent must be sent again.
void handle_fatal_signal(int signal, siginfo_t* origin, void* /*context*/) {
  const int error = errno;
  const bool was_sent = origin->si_code <= 0;
  if (!was_sent || origin->si_pid == ::getpid()) g_on_fatal(signal);
  ::sigaction(signal, &g_earlier_actions[static_cast<std::size_t>(signal)], nullptr);
  if (was_sent) (void)::raise(signal);
  errno = error;
}

int add_program_file(dl_phdr_info* loaded, std::size_t /*size*/, void* digest) {
  struct stat file = {};
  const bool is_main = loaded->dlpi_name[0] == 0;
  if (::stat(is_main ? "/proc/self/exe" : loaded->dlpi_name, &file) != 0) return 0;
  *static_cast<std::uint64_t*>(digest) +=
      mix(mix(static_cast<std::uint64_t>(file.st_size)) +
          static_cast<std::uint64_t>(file.st_mtim.tv_sec) * 1'000'000'000 +
          static_cast<std::uint64_t>(file.st_mtim.tv_nsec));
  return 0;
}

// Changes with the executable and its libraries. Inodes would also change with each container.
std::uint64_t program_digest() {
  static const std::uint64_t kDigest = [] {
    std::uint64_t digest = 0;
    ::dl_iterate_phdr(add_program_file, &digest);
    return digest;
  }();
  return kDigest;
}

EntryHold hold_after(RoundNum round, int signal) {
  const auto* const fatal = std::ranges::find(kFatalSignals, signal, &FatalSignal::number);
  if (fatal == kFatalSignals.end()) {
    return {round, FailureKind::kHangs, "apply() hung there until the process was ended"};
  }
  return {round, FailureKind::kDied,
          "the process died twice in apply(), the last time by " + std::string(fatal->name)};
}

}  // namespace

void intercept_fatal_signals(void (*on_fatal)(int signal)) {
  static std::once_flag once;
  std::call_once(once, [on_fatal] {
    g_on_fatal = on_fatal;
    struct sigaction action = {};
    action.sa_sigaction = handle_fatal_signal;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    for (const FatalSignal& fatal : kFatalSignals) {
      ::sigaction(fatal.number, &action,
                  &g_earlier_actions[static_cast<std::size_t>(fatal.number)]);
    }
  });
}

std::optional<EntryHold> DeathNotes::open(std::string path) {
  const std::lock_guard lock(mutex_);
  writer_ = std::make_shared<NoteWriter>(std::move(path));
  program_ = program_digest();
  is_open_ = true;
  std::uint64_t round = 0;
  std::uint64_t writer = 0;
  int deaths = 0;
  if (!(std::ifstream(writer_->path()) >> round >> deaths >> signal_ >> writer))
    return std::nullopt;
  round_ = round;
  deaths_ = writer == program_ ? std::clamp(deaths, 0, kDeathsForHold) : 0;
  if (round == 0 || deaths_ < kDeathsForHold) return std::nullopt;
  return hold_after(RoundNum(round), signal_);
}

int DeathNotes::note_death(RoundNum round, int signal) const {
  if (!is_open_) return 0;
  used_holds::renew_all_before_death();
  Line line = {};
  return write_note(writer_->path().c_str(),
                    format(line, round.value(), deaths_after_one_in(round), signal));
}

void DeathNotes::note_hang(RoundNum round) {
  const std::lock_guard lock(mutex_);
  if (!is_open_) return;
  used_holds::renew_all();
  Line line = {};
  writer_->put(std::string(format(line, round.value(), deaths_after_one_in(round), kHang)));
}

void DeathNotes::take_back(RoundNum round) {
  const std::lock_guard lock(mutex_);
  if (!is_open_) return;
  if (round_ == round.value()) {
    used_holds::remove(*writer_);
    round_ = 0;
  }
  store();
}

absl::Status DeathNotes::order_hold(RoundNum round) {
  const std::lock_guard lock(mutex_);
  if (!is_open_) return absl::FailedPreconditionError("it has no WatchOptions::notes_directory");
  used_holds::remove(*writer_);
  used_holds::renew_all();
  round_ = round.value();
  deaths_ = kDeathsForHold;
  signal_ = kHang;
  store();
  return absl::OkStatus();
}

void DeathNotes::use_up_hold() {
  const std::lock_guard lock(mutex_);
  if (deaths_ < kDeathsForHold) return;
  Line line = {};
  if (round_ != 0) used_holds::add(writer_, std::string(format(line, round_, deaths_, signal_)));
  deaths_ = kDeathsForHold - 1;
  store();
}

void DeathNotes::renew_hold(RoundNum round) {
  const std::lock_guard lock(mutex_);
  if (round_ != round.value()) return;
  used_holds::renew_all();
  deaths_ = kDeathsForHold;
  store();
}

void DeathNotes::forget_up_to(RoundNum passed) {
  const std::lock_guard lock(mutex_);
  if (round_ == 0 || round_ > passed.value()) return;
  used_holds::remove(*writer_);
  round_ = 0;
  store();
}

absl::Status DeathNotes::settle() const { return is_open_ ? writer_->settle() : absl::OkStatus(); }

int DeathNotes::deaths_after_one_in(RoundNum round) const {
  return round_ == round.value() ? deaths_ + 1 : 1;
}

void DeathNotes::store() const {
  Line line = {};
  writer_->put(round_ != 0 ? std::string(format(line, round_, deaths_, signal_)) : "");
}

std::string_view DeathNotes::format(Line& line, std::uint64_t round, int deaths, int signal) const {
  char* end = line.data();
  for (const std::uint64_t number :
       {round, static_cast<std::uint64_t>(deaths), static_cast<std::uint64_t>(signal), program_}) {
    end = std::to_chars(end, end + kDigitsMax, number).ptr;
    *end++ = ' ';
  }
  end[-1] = '\n';
  return {line.data(), end};
}

}  // namespace synod::watch
