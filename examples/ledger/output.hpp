// What the ledger prints. A user's text can neither end a field or a line, nor steer a terminal.
#pragma once

#include <string>
#include <string_view>

#include <synod/sql.hpp>

#include "ledger/entries.hpp"

namespace ledger {

// One word, which a command takes back.
[[nodiscard]] std::string word_of(std::string_view text);
// The command that makes this change.
[[nodiscard]] std::string command_of(const Change& change);
// The names of the columns, and then a line for each row, with tabs between the values.
void print_table(const Selected& table);
// Prints a line on standard error, and returns `status`.
int complain(int status, std::string_view text);

}  // namespace ledger
