#include "simulation/check/crash_report.hpp"

#include <array>
#include <cstdio>

#include <synod/simulation/detail/applying.hpp>

namespace synod::simulation {
namespace {

constexpr std::array kCrashSignals = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV};
constexpr std::size_t kCrashStackBytes = 64u << 10;

std::atomic_flag g_reports_crashes;
std::array<struct sigaction, NSIG> g_actions_of_program;
constinit thread_local CrashReport* t_crash_report = nullptr;

}  // namespace

CrashReport::CrashReport() {
  if (g_reports_crashes.test_and_set()) return;
  t_crash_report = this;
  if (stack_t stack = {}; ::sigaltstack(nullptr, &stack) == 0 && stack.ss_flags == SS_DISABLE) {
    stack_.resize(kCrashStackBytes);
    stack.ss_sp = stack_.data();
    stack.ss_size = stack_.size();
    stack.ss_flags = 0;
    ::sigaltstack(&stack, nullptr);
  }
  struct sigaction action = {};
  action.sa_sigaction = on_signal;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  for (const int signal : kCrashSignals)
    ::sigaction(signal, &action, &g_actions_of_program[signal]);
}

// What the program has installed during the check stays.
CrashReport::~CrashReport() {
  if (t_crash_report != this) return;
  for (const int signal : kCrashSignals) {
    struct sigaction present = {};
    ::sigaction(signal, nullptr, &present);
    if (present.sa_sigaction == on_signal)
      ::sigaction(signal, &g_actions_of_program[signal], nullptr);
  }
  if (stack_t stack = {}; ::sigaltstack(nullptr, &stack) == 0 && stack.ss_sp == stack_.data()) {
    stack.ss_flags = SS_DISABLE;
    ::sigaltstack(&stack, nullptr);
  }
  t_crash_report = nullptr;
  g_reports_crashes.clear();
}

void CrashReport::begin_seed(std::uint64_t seed, const std::string& replay,
                             const Observer& observer) {
  observer_ = &observer;
  opening_ = "\nseed " + std::to_string(seed) + " crashed";
  ending_ = "\n  replay: " + replay + "\n";
  place_ = "";
  places_.clear();
}

void CrashReport::name_entry(RoundNum round, const Entry& entry) {
  CrashReport* const report = t_crash_report;
  if (report == nullptr || report->observer_ == nullptr || report->places_.contains(round)) return;
  std::string text;
  try {
    text = report->observer_->describe(entry);
  } catch (...) {
    text = "its operator<< threw";
  }
  report->places_[round] = " in apply() of r" + to_string(round) + " (" + text + ")";
}

void CrashReport::enter_apply(RoundNum round) {
  if (t_crash_report == nullptr) return;
  const auto found = t_crash_report->places_.find(round);
  if (found != t_crash_report->places_.end()) t_crash_report->place_ = found->second.c_str();
}

void CrashReport::leave_apply() {
  if (t_crash_report != nullptr) t_crash_report->place_ = "";
}

void CrashReport::on_signal(int signal, siginfo_t* details, void* /*context*/) {
  ::sigaction(signal, &g_actions_of_program[signal], nullptr);
  if (const CrashReport* const report = t_crash_report) {
    // Standard error has no buffer to allocate, and its lock is recursive.
    for (const char* text :
         {report->opening_.c_str(), report->place_.load(), report->ending_.c_str()}) {
      (void)std::fputs(text, stderr);
    }
  }
  // A faulty instruction runs again, so a sanitizer or a core dump sees the original fault.
  if (details->si_code <= 0) (void)std::raise(signal);
}

Applying::Applying(RoundNum round, const Entry& entry) {
  CrashReport::name_entry(round, entry);
  CrashReport::enter_apply(round);
}

Applying::~Applying() { CrashReport::leave_apply(); }

}  // namespace synod::simulation
