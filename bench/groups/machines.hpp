// Three processes of the benchmark of many groups, as their parent sees them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>

#include "groups/machine.hpp"

namespace synod::bench {

class Machines {
 public:
  static constexpr std::size_t kCount = 3;
  using Samples = std::array<Sample, kCount>;

  Machines(const std::string& directory, bool is_alone);

  // Places count from 0.
  [[nodiscard]] const Process& operator[](std::size_t place) const { return *processes_[place]; }
  void kill(std::size_t place) { processes_[place].reset(); }
  void start(std::size_t place);

  // Gives the order to all that run, and waits for their answers.
  [[nodiscard]] Samples ask_all(Command command) const;
  void tell_all(Command command) const { (void)ask_all(command); }
  // The sum of `figure(process)`.
  template <class Figure>
  [[nodiscard]] double sum(Figure figure) const {
    double total = 0;
    for (const auto& process : processes_) total += static_cast<double>(figure(*process));
    return total;
  }

 private:
  std::array<MachinePlan, kCount> plans_;
  std::array<std::optional<Process>, kCount> processes_;
};

}  // namespace synod::bench
