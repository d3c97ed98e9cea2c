// Runs each distinct step of a process once, so that the search itself works on small numbers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <stdexcept>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "fingerprint.hpp"
#include "setup.hpp"

namespace synod::paxos_search {

// A process throws this if the rules complain, for instance by a SYNOD_CHECK.
struct Complaint : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// The inputs that have led to something, in their order.
using Trail = std::vector<Id>;

// A Process is deterministic. It is constructed from the instance and an index, has the types Input
// and Output, and has the functions step(input) and fingerprint().
template <class Process>
class Steps {
 public:
  using Input = Process::Input;
  using Output = Process::Output;

  struct Step {
    Id from = 0;
    Id input = 0;
    Id to = 0;
    Output output = {};
    std::string complaint = {};  // If there is one, the step leads nowhere.
  };

  explicit Steps(const Instance& instance) : instance_(instance) {}

  Id start(std::size_t index) { return id_of(Process(instance_, index), {index, nullptr}); }
  Id input_id(const Input& input) { return inputs_.id_of(input); }
  [[nodiscard]] const Input& input(Id id) const { return inputs_[id]; }

  const Step& step(Id from, Id input) {
    if (input >= next_[from].size()) next_[from].resize(input + 1);
    if (next_[from][input] == nullptr) take(from, input);
    return *next_[from][input];
  }

  // Some of the real classes cannot be copied, so this repeats the steps that first led to `state`.
  [[nodiscard]] Process rebuild(Id state) const {
    const Origin& origin = origins_[state];
    if (origin.step == nullptr) return Process(instance_, origin.index);
    Process process = rebuild(origin.step->from);
    process.step(inputs_[origin.step->input]);
    return process;
  }

  // Gives the process these inputs in every order, each any number of times or never. Calls
  // `goes_on(step, trail)` for the first step to each state, and for each complaint. The function
  // `trail(step)` returns the shortest way there.
  template <class GoesOn>
  void explore(Id start, const std::vector<Id>& inputs, GoesOn goes_on) {
    std::vector<Visit> visits = {{start, 0, 0}};
    seen_in_[start] = ++explorations_;
    std::size_t at = 0;
    const auto trail = [&](const Step& last) { return trail_to(visits, at, last.input); };
    for (; at < visits.size(); ++at) {
      for (const Id input : inputs) {
        const Step& next = step(visits[at].state, input);
        const bool is_new = std::exchange(seen_in_[next.to], explorations_) != explorations_;
        if (!is_new && next.complaint.empty()) continue;
        if (goes_on(next, trail)) visits.push_back({next.to, at, input});
      }
    }
  }

  // Calls `visit(before, input, after)` for each step so far. `before` is the output of the step
  // that first led to the state in which this one began.
  template <class Visitor>
  void visit_steps(Visitor visit) const {
    for (const Step& each : steps_) {
      const Step* const before = origins_[each.from].step;
      if (before != nullptr) visit(before->output, inputs_[each.input], each.output);
    }
  }

 private:
  struct Origin {
    std::size_t index;  // For the constructor, if no step has led here.
    const Step* step;
  };
  struct Visit {
    Id state;
    std::size_t parent;
    Id input;
  };

  void take(Id from, Id input) {
    Step& taken = steps_.emplace_back(Step{from, input, from});
    next_[from][input] = &taken;
    try {
      Process process = rebuild(from);
      taken.output = process.step(inputs_[input]);
      taken.to = id_of(process, {0, &taken});
    } catch (const Complaint& complaint) {
      taken.complaint = complaint.what();
    }
  }

  Id id_of(const Process& process, const Origin& origin) {
    const auto [place, is_new] = states_.try_emplace(process.fingerprint(), origins_.size());
    if (is_new) {
      origins_.push_back(origin);
      next_.emplace_back();
      seen_in_.push_back(0);
    }
    return place->second;
  }

  static Trail trail_to(const std::vector<Visit>& visits, std::size_t at, Id last) {
    Trail trail = {last};
    for (; at != 0; at = visits[at].parent) trail.push_back(visits[at].input);
    std::reverse(trail.begin(), trail.end());
    return trail;
  }

  const Instance& instance_;
  Catalog<Input> inputs_;
  std::unordered_map<std::string, Id> states_;
  std::deque<Step> steps_;
  std::uint32_t explorations_ = 0;
  // These three have one element for each state.
  std::vector<Origin> origins_;
  std::vector<std::vector<const Step*>> next_;  // For each input, the step if it was taken.
  std::vector<std::uint32_t> seen_in_;          // The last exploration that reached the state.
};

}  // namespace synod::paxos_search
