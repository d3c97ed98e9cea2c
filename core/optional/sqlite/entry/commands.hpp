// File: commands.hpp
//
// The statements that the library runs in SQLite's place, or prepares for, in an entry.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace synod::detail {

struct SqlCommand {
  enum class Kind : std::uint8_t {
    kRows,  // Reads or changes rows. Only these stay prepared.
    kOther,
    kAlterTable,
    kDropTable,      // The argument is its name.
    kCreateTableAs,  // The argument is its query.
    kAnalyze,
    // SQLite does nothing for those that follow.
    kBegin,
    kCommit,
    kRollBack,
    kSavepoint,  // The argument is its name, as for the next two.
    kRelease,
    kRollBackTo,
    kForeignKeys,  // The argument is the pragma's value, as for the next.
    kStepsMax,
    kVacuum,
    kOptimize,
    // These pragmas need format 10. The argument is their value.
    kBytesMax,
    kCounters,
  };

  Kind kind = Kind::kOther;
  std::string argument = {};
  std::string unless_exists = {};  // For kCreateTableAs: the name after IF NOT EXISTS.
};

// Requires: SQLite has compiled the statement. Throws SqlError for one that cannot run.
[[nodiscard]] SqlCommand command_in(std::string_view sql);
// Of a pragma; kOther if it is none of these.
[[nodiscard]] SqlCommand::Kind kind_of_pragma(std::string_view name, bool has_value);

// An entry may set these pragmas, until its end.
inline constexpr std::array<std::string_view, 2> kSqlSwitches = {"legacy_alter_table",
                                                                 "recursive_triggers"};
[[nodiscard]] bool is_sql_switch(std::string_view pragma);

}  // namespace synod::detail
