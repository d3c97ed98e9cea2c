// What the shell must know of a statement, to keep it in one entry with those that it depends on.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sql {

// Its names, keywords and opening parentheses in lower case, with a blank after each. It leaves out
// comments and texts.
[[nodiscard]] std::string words_of(std::string_view statement);

// Whether the statement asks what earlier ones have inserted or changed.
[[nodiscard]] bool asks_for_changes(std::string_view words);
// Whether it can write, and uses last_insert_rowid() without asking changes().
[[nodiscard]] bool writes_by_row_id(std::string_view words);

// Follows the statements of one entry.
class Changes {
 public:
  // False if the statement asks for what only an earlier entry could have done.
  [[nodiscard]] bool follow(std::string_view words);

 private:
  enum class Seen { kNothing, kChange, kInsert };
  Seen seen_ = Seen::kNothing;
};

// Follows the savepoints of a transaction, as SQLite will.
class Savepoints {
 public:
  void follow(std::string_view words);
  [[nodiscard]] bool are_open() const { return !names_.empty(); }

 private:
  std::vector<std::string> names_;
};

}  // namespace sql
