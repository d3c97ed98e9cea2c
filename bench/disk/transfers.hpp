// The transfers that the clients and the control make.
#pragma once

#include <chrono>
#include <cstdint>
#include <cstdio>

#include <synod/settings.hpp>

#include "disk/bank.hpp"

namespace synod::bench {

struct Transfers {
  using Clock = std::chrono::steady_clock;

  void add_flags(Settings& settings) {
    settings.add({.flags = "--accounts"}, number_setting(accounts, 1));
    settings.add({.flags = "--entry-bytes"}, number_setting(entry_bytes, sizeof(Posting)));
    settings.add({.flags = "--first-id"}, number_setting(first_id, 1));
    settings.add({.flags = "--count"}, number_setting(count_max));
    settings.add({.flags = "--time"}, time_setting(time_max));
  }

  [[nodiscard]] bool has_more() const {
    return begun < count_max && (done == 0 || Clock::now() - first_answer < time_max);
  }
  [[nodiscard]] Posting next() {
    const std::uint64_t id = first_id + begun++;
    return {id, mix(2 * id) % accounts, mix(2 * id + 1) % accounts, 1};
  }
  [[nodiscard]] std::string memo_of(const Posting& posting) const {
    return noise(posting.id, entry_bytes - sizeof(posting));
  }
  void note_answer() {
    if (done++ == 0) first_answer = Clock::now();
  }
  void print() const {
    std::printf("%lu %f\n", done,
                std::chrono::duration<double>(Clock::now() - first_answer).count());
  }

  std::uint64_t accounts = 1;
  std::uint64_t entry_bytes = sizeof(Posting);
  std::uint64_t first_id = 1;
  std::uint64_t count_max = UINT64_MAX;
  Duration time_max = std::chrono::hours(1);

  std::uint64_t begun = 0;
  std::uint64_t done = 0;
  Clock::time_point first_answer = {};
};

}  // namespace synod::bench
