#include "ledger/output.hpp"

#include <array>
#include <charconv>
#include <iostream>
#include <variant>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <synod/text.hpp>

namespace ledger {
namespace {

struct FieldOf {
  std::string operator()(std::monostate /*null*/) const { return "\\N"; }
  std::string operator()(std::int64_t number) const { return std::to_string(number); }
  std::string operator()(double number) const {
    std::array<char, 32> digits = {};
    return {digits.data(), std::to_chars(digits.begin(), digits.end(), number).ptr};
  }
  std::string operator()(const std::string& text) const { return synod::escape_text(text, ""); }
  std::string operator()(const synod::Bytes& bytes) const {
    return synod::escape_text({reinterpret_cast<const char*>(bytes.data()), bytes.size()}, "");
  }
};

void append_field(std::string* line, const synod::SqlValue& value) {
  *line += std::visit(FieldOf(), value);
}

}  // namespace

std::string word_of(std::string_view text) { return synod::escape_text(text, " "); }

std::string command_of(const Change& change) {
  if (const auto* open = std::get_if<Open>(&change)) {
    return absl::StrCat("open ", word_of(open->account), " ", open->amount);
  }
  const auto& [id, payer, payee, amount] = std::get<Transfer>(change);
  return absl::StrCat("transfer ", word_of(id), " ", word_of(payer), " ", word_of(payee), " ",
                      amount);
}

void print_table(const Selected& table) {
  std::cout << absl::StrJoin(table.columns, "\t", append_field) << '\n';
  for (const auto& row : table.rows) std::cout << absl::StrJoin(row, "\t", append_field) << '\n';
}

int complain(int status, std::string_view text) {
  std::cerr << "ledger: " + synod::printable_text(text) + '\n';
  return status;
}

}  // namespace ledger
