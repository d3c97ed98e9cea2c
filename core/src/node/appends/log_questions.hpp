// File: log_questions.hpp
//
// Asks the log whether entries took effect.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include <synod/append.hpp>
#include <synod/origin.hpp>

namespace synod {

// Gathers entries of unknown fate. One question at a time is under way, and those that gather
// meanwhile are in the next one.
class LogQuestions {
 public:
  struct Failure {
    std::vector<EntryId> ids;  // Of the question that failed.
    AppendError error;
  };

  // A question is an entry itself, of at most `entry_bytes_max`.
  explicit LogQuestions(std::size_t entry_bytes_max);

  void add(const EntryId& id) { waiting_.push_back(id); }
  // Whether take_failure() or next() has something.
  [[nodiscard]] bool may_go_on() const {
    return failure_.has_value() || (!waiting_.empty() && asked_.empty());
  }
  // The question to be asked now, if any. It is under way until ended().
  [[nodiscard]] std::optional<CloseEntries> next();
  // Without an error the table of origins has the answers.
  void ended(std::optional<AppendError> error);
  [[nodiscard]] std::optional<Failure> take_failure() {
    return std::exchange(failure_, std::nullopt);
  }

 private:
  std::size_t ids_max_;
  std::vector<EntryId> waiting_;
  std::vector<EntryId> asked_;  // By the question that is under way; empty: there is none.
  std::optional<Failure> failure_;
};

}  // namespace synod
