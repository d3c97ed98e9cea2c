// Where the last checkpoint begins among the records of a storage that a test imitates.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include <synod/record.hpp>
#include <synod/types.hpp>

namespace synod::testing {

// Drops the records before a checkpoint once both that and its snapshot are there, as a journal
// does.
class LastCheckpoint {
 public:
  // What is added to `records` next is a checkpoint of `round`.
  void begin(RoundNum round, std::vector<Record>& records) {
    round_ = round;
    at_ = records.size();
    drop(records);
  }
  void save(RoundNum round, std::vector<Record>& records) {
    saved_ = std::max(saved_, round);
    drop(records);
  }

 private:
  void drop(std::vector<Record>& records) {
    if (!round_.has_value() || *round_ > saved_) return;
    records.erase(records.begin(), records.begin() + static_cast<std::ptrdiff_t>(at_));
    round_.reset();
  }

  std::optional<RoundNum> round_;
  std::size_t at_ = 0;
  RoundNum saved_;
};

}  // namespace synod::testing
