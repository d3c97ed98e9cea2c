// File: history_checker.cpp
//
// Reads a history and prints whether it is linearizable. Each line is one operation:
//
//   CLIENT INVOKED RETURNED COMMAND KEY FOUND WRITTEN
//
// COMMAND is GET, SET, INCR or CAS. FOUND is the value that the key had just before the operation,
// as far as the client knows; a missing key has 0. WRITTEN is what a SET or a CAS stores. A "-"
// stands for no number. An operation without RETURNED may take effect at any later time, or never.
#include <cstdint>
#include <iostream>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include <synod/simulation/linearizability.hpp>

namespace {

// Like RegisterModel, but with increments.
struct CounterModel {
  using State = std::uint64_t;
  using Output = std::uint64_t;
  struct Input {
    std::string key;
    bool increments = false;
    std::optional<State> written;
  };

  static State initial() { return 0; }
  static std::string key(const Input& input) { return input.key; }
  static std::optional<State> step(State state, const Input& input,
                                   const std::optional<Output>& found) {
    if (found && *found != state) return std::nullopt;
    return input.increments ? state + 1 : input.written.value_or(state);
  }
};

using Operation = synod::simulation::OperationOf<CounterModel>;

std::optional<std::uint64_t> number(const std::string& word) {
  if (word == "-") return std::nullopt;
  return std::stoull(word);
}

// Throws if the line is malformed.
Operation parse(const std::string& line) {
  std::string client, invoked, returned, command, key, found, written;
  std::istringstream(line) >> client >> invoked >> returned >> command >> key >> found >> written;
  return {.input = {key, command == "INCR", number(written)},
          .output = number(found),
          .invoked = std::stoull(invoked),
          .returned = number(returned).value_or(Operation::kNever)};
}

}  // namespace

int main() {
  constexpr std::uint64_t kStepsForEachKey = 20'000'000;
  std::vector<std::string> lines;
  std::vector<Operation> history;
  for (std::string line; std::getline(std::cin, line);) {
    lines.push_back(line);
    history.push_back(parse(line));
  }
  const auto result = check_linearizable(CounterModel{}, history, kStepsForEachKey);
  std::cout << to_string(result.verdict) << ": " << history.size() << " operations, "
            << result.parts << " keys, " << result.steps << " steps\n";
  for (const std::size_t place : result.part) {
    std::cout << lines[place] << (place == result.misfit ? "  <- does not fit\n" : "\n");
  }
  return result.ok() ? 0 : 1;
}
