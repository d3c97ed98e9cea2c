// Compiles and runs scripts. The result depends only on the script, its arguments and the state:
// see ADR 63.
//
// Any change to the libraries moves addresses and counts of work, and so needs a new version of the
// state. The count is an estimate, which a script can defeat.
#pragma once

#include "store/commands/command.hpp"
#include "store/scripts/shebang.hpp"

namespace store::scripts {

inline constexpr std::size_t kShaBytes = 40;
inline constexpr std::size_t kSourceBytesMax = 1u << 20;
// Of one compilation. At version 1, also of one call with its commands.
inline constexpr std::uint64_t kScriptWorkMax = 250 * kMillisecondOfWork;

struct Script {
  std::string sha, source;
  Shebang shebang;
  std::string heap;  // With the libraries and the compiled function.
  std::uint64_t compile_work = 0;
};

[[nodiscard]] std::string sha1_of(Text text);

// Builds this thread's interpreter now, instead of at its first script. Throws std::runtime_error.
void prepare();

// The result is valid until the thread's next call. What `payer` is charged does not depend on this
// thread's cache. `is_stored`: an earlier command has paid for the compilation.
[[nodiscard]] const Script& compile(const std::string& sha, Text source, Work& payer,
                                    bool is_stored);

// The rest of the call's words become ARGV. Unlike a command, a script may write before it throws.
// From version 2 on, its writes are undone if that error is a limit.
void run(const Script& script, Call& call, Words keys, bool may_write);

// Whether the data is so far above --max-memory that even a script that has begun must not add any.
[[nodiscard]] bool has_no_reserve(const Call& call);

// Selects the present database again at the end of its scope.
class KeepsSelection {
 public:
  explicit KeepsSelection(Database& database) : database_(database), number_(database.selected()) {}
  KeepsSelection(const KeepsSelection&) = delete;
  ~KeepsSelection() { database_.select(number_); }

 private:
  Database& database_;
  std::size_t number_;
};

}  // namespace store::scripts
