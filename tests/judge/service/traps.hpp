// Lets the judge make any callback of its service fail.
//
// The file `trap-CALLBACK` in the working directory holds words such as "hang once #12". The first
// is throw, die, hang or kill, and the second is once or always. With a third word, the trap
// springs only for an entry or a query that ends with it.
#pragma once

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>

#include <synod/decoration.hpp>
#include <synod/voter.hpp>

namespace judge {

// Returns unless a trap is set for this call. Any thread may call it.
inline void pass_trap(const std::string& callback, std::string_view subject = {}) {
  const std::string path = "trap-" + callback;
  std::string mode;
  std::string frequency;
  std::string mark;
  std::ifstream(path) >> mode >> frequency >> mark;
  if (mode.empty() || !subject.ends_with(mark)) return;
  if (frequency == "once" && !std::filesystem::remove(path)) return;
  std::cerr << "the trap springs: " + callback + " " + mode + "\n";
  if (mode == "throw") throw std::runtime_error("a trap of the judge");
  if (mode == "die") std::abort();
  if (mode == "kill") static_cast<void>(std::raise(SIGKILL));
  for (;;) std::this_thread::sleep_for(std::chrono::hours(1));
}

// This voter says yes unless its trap springs.
class TrappedVoter final : public synod::Voter {
 public:
  synod::ProposalVote vote_on_proposal(const synod::Proposal& /*proposal*/) override {
    pass_trap("voter");
    return {};
  }
};

// This decoration does nothing unless its trap springs.
class TrappedDecoration final : public synod::Decoration {
 public:
  [[nodiscard]] std::string_view name() const override { return "trapped"; }
  void on_event(synod::DecorationContext& /*context*/, const synod::Event& /*event*/) override {
    pass_trap("hook");
  }
};

}  // namespace judge
