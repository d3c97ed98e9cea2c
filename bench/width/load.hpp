// Keeps callers busy, each with one call at a time, and times the calls.
#pragma once

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <iostream>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/histogram.hpp"

namespace synod::bench {

// A failed call would look fast, so it ends the measurement.
[[noreturn]] inline void give_up(std::string_view why) {
  std::cerr << why << '\n';
  std::_Exit(1);
}

// Prints "measuring" once each caller has made a first call, which opens its connection and its
// session. At the end it prints "figures", and then the number of further calls, their time, their
// median latency and their longest, all in seconds.
class Load {
 public:
  using Clock = std::chrono::steady_clock;
  using Done = std::function<void()>;
  // No two calls of a load get the same number.
  using Caller = std::function<void(std::uint64_t number, Done done)>;

  // The load ends with the first of these limits, or when `is_interrupted` is set.
  struct Limits {
    std::uint64_t calls = UINT64_MAX;
    std::chrono::microseconds time = std::chrono::hours(1);
  };
  static inline volatile std::sig_atomic_t is_interrupted = 0;

  void start(std::vector<Caller> callers, Limits limits, Done at_end) {
    *this = {};
    callers_ = std::move(callers);
    limits_ = limits;
    at_end_ = std::move(at_end);
    sent_.resize(callers_.size());
    for (int each = 0; each < kOpeningsAtOnce; ++each) open_next();
  }

 private:
  static constexpr int kOpeningsAtOnce = 16;

  void open_next() {
    if (numbers_ == callers_.size()) return;
    const std::uint64_t number = numbers_++;
    callers_[number](number, [this] { ++busy_ == callers_.size() ? measure() : open_next(); });
  }

  void measure() {
    std::cout << "measuring\n" << std::flush;
    began_ = Clock::now();
    for (std::size_t caller = 0; caller < sent_.size(); ++caller) call(caller, Clock::now());
  }

  void call(std::size_t caller, Clock::time_point now) {
    if (calls_ == limits_.calls || now - began_ >= limits_.time || is_interrupted != 0) {
      if (--busy_ == 0) end(now);
      return;
    }
    ++calls_;
    sent_[caller] = now;
    callers_[caller](numbers_++, [this, caller] {
      const Clock::time_point answered = Clock::now();
      longest_ = std::max(longest_, answered - sent_[caller]);
      latencies_.record(std::chrono::nanoseconds(answered - sent_[caller]).count());
      call(caller, answered);
    });
  }

  void end(Clock::time_point now) {
    using Seconds = std::chrono::duration<double>;
    std::cout << "figures " << calls_ << ' ' << Seconds(now - began_).count() << ' '
              << static_cast<double>(latencies_.quantile(0.5)) / 1e9 << ' '
              << Seconds(longest_).count() << " end\n"
              << std::flush;
    at_end_();
  }

  std::vector<Caller> callers_;
  Limits limits_;
  Done at_end_;
  std::vector<Clock::time_point> sent_;
  std::uint64_t numbers_ = 0;
  std::uint64_t calls_ = 0;
  std::size_t busy_ = 0;
  Clock::time_point began_;
  Clock::duration longest_ = {};
  Histogram latencies_;
};

}  // namespace synod::bench
