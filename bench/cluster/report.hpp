// Medians over the repetitions, and their ratios to the bare controls.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "cluster/systems.hpp"

namespace synod::bench {

class Report {
 public:
  void add(const std::string& name, std::uint32_t outstanding, const Window& window) {
    windows_[{name, outstanding}].push_back(window);
  }
  // `load` is the title of the number that add() has got with each window.
  void print_table(const char* load) const;
  // One line for each comparison whose sides were measured.
  void print_ratios() const;
  // For offered rates: names the rows that did not keep up.
  void print_saturated() const;
  [[nodiscard]] bool has_failures() const;

 private:
  using Field = double (*)(const Window&);

  [[nodiscard]] bool has(const std::string& name, std::uint32_t outstanding) const {
    return windows_.contains({name, outstanding});
  }
  [[nodiscard]] double median(const std::string& name, std::uint32_t outstanding,
                              Field field) const;
  // Divides each window by the sum of the controls' windows of the same repetition.
  void print_ratio(const std::string& name, std::uint32_t outstanding, const char* figure,
                   Field field, const std::vector<std::string>& controls) const;

  std::map<std::pair<std::string, std::uint32_t>, std::vector<Window>> windows_;
};

}  // namespace synod::bench
