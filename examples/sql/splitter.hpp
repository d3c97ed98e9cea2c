// Cuts the lines of a script into statements, at the places where the sqlite3 shell does.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sql {

// SQLite decides whether a semicolon ends a statement. This class only skips quotes and comments,
// so that SQLite reads each byte once.
class Splitter {
 public:
  // Returns the statements that end in this line. One that begins with a dot is a command of the
  // sqlite3 shell, and ends with its line.
  [[nodiscard]] std::vector<std::string> add_line(std::string_view line);

  // What has not ended yet; empty if that is only white space and comments.
  [[nodiscard]] std::string_view rest() const { return has_words_ ? text_ : std::string_view(); }
  // The number of the line in which a quote has begun that is still open.
  [[nodiscard]] std::optional<std::size_t> line_of_open_quote() const;

 private:
  // Removes the beginning of `line`, up to the next place where the state can change.
  void take_part(std::string_view& line);
  // Whether `text_` would be a whole statement with a semicolon after it.
  [[nodiscard]] bool may_end() const;

  std::string text_;          // Of the current statement.
  bool has_words_ = false;    // It has more than white space and comments.
  std::size_t checked_ = 0;   // If not 0, it is a trigger, which has not ended before this place.
  std::string_view closing_;  // What ends the open quote or comment.
  std::size_t lines_ = 0;
  std::size_t opened_in_ = 0;  // The line in which `closing_` was set.
};

}  // namespace sql
