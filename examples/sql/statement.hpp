// What the shell must know of a statement, to send it as a query or in the right entry.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

struct sqlite3;

namespace sql {

struct Statement {
  enum class Kind : std::uint8_t {
    kOther,  // It writes, or SQLite cannot read it.
    kQuery,
    kCreateTemporary,
    kPragma,
    kBegin,
    kCommit,
    kRollBack,
    kSavepoint,
    kRelease,
    kRollBackTo,
  };

  std::string text;
  Kind kind = Kind::kOther;
  std::string name = {};   // Of the pragma or the savepoint, in lower case.
  bool has_value = false;  // Of a pragma.
};

// It lets SQLite prepare each statement in an empty database, and learns the kind from the first
// action that SQLite wants to have authorized. That comes before any table is looked up.
class Parser {
 public:
  Parser();

  [[nodiscard]] Statement parse(std::string text);

 private:
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle_;
};

// Follows the savepoints of a transaction, as SQLite will.
class Savepoints {
 public:
  void follow(const Statement& statement);
  [[nodiscard]] bool are_open() const { return !names_.empty(); }

 private:
  std::vector<std::string> names_;
};

}  // namespace sql
