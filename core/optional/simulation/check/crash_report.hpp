// Says where a check was when the user's code crashed it.
#pragma once

#include <atomic>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include <synod/simulation/observer.hpp>

namespace synod::simulation {

// While it exists, a fatal signal on its thread prints the seed and the entry to standard error,
// and then takes its usual course. Its destructor restores the program's handlers and signal stack.
// If checks overlap, only the first one reports. All texts are made beforehand, because a crash may
// leave the heap unusable.
class CrashReport {
 public:
  CrashReport();
  ~CrashReport();
  CrashReport(const CrashReport&) = delete;
  CrashReport& operator=(const CrashReport&) = delete;

  // `observer` describes the entries, and must exist while the seed runs.
  void begin_seed(std::uint64_t seed, const std::string& replay, const Observer& observer);

  // These three concern the report of the calling thread, and do nothing if it has none.
  static void name_entry(RoundNum round, const Entry& entry);
  static void enter_apply(RoundNum round);
  static void leave_apply();

 private:
  static void on_signal(int signal, siginfo_t* details, void* context);

  const Observer* observer_ = nullptr;
  std::string opening_;
  std::string ending_;
  std::map<RoundNum, std::string> places_;
  std::atomic<const char*> place_ = "";
  std::vector<std::byte> stack_;  // The handler needs it after an endless recursion.
};

}  // namespace synod::simulation
