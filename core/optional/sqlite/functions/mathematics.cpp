// Replaces the functions whose last bit depends on the processor by those of 128 bits.
#include <array>
#include <functional>
#include <string>

#include <synod/quad_math.hpp>

#include "sqlite/connection.hpp"
#include "sqlite/functions/functions.hpp"
#include "sqlite/functions/original.hpp"

namespace synod::detail {
namespace {

Quad quad_log_to_base(Quad base, Quad number) { return quad_log(number) / quad_log(base); }

// It has exactly one of the two pointers.
struct InexactFunction {
  const char* name;
  Quad (*of_one)(Quad) = nullptr;
  Quad (*of_two)(Quad, Quad) = nullptr;
};

constexpr std::array<InexactFunction, 21> kInexactFunctions = {{
    {"acos", quad_acos},
    {"acosh", quad_acosh},
    {"asin", quad_asin},
    {"asinh", quad_asinh},
    {"atan", quad_atan},
    {"atan2", nullptr, quad_atan2},
    {"atanh", quad_atanh},
    {"cos", quad_cos},
    {"cosh", quad_cosh},
    {"exp", quad_exp},
    {"ln", quad_log},
    {"log", quad_log10},
    {"log", nullptr, quad_log_to_base},
    {"log10", quad_log10},
    {"log2", quad_log2},
    {"pow", nullptr, quad_pow},
    {"power", nullptr, quad_pow},
    {"sin", quad_sin},
    {"sinh", quad_sinh},
    {"tan", quad_tan},
    {"tanh", quad_tanh},
}};

double rounded_result(const InexactFunction& function, SqlArguments arguments) {
  const Quad first = sqlite3_value_double(arguments[0]);
  if (function.of_one != nullptr) return static_cast<double>(function.of_one(first));
  return static_cast<double>(function.of_two(first, sqlite3_value_double(arguments[1])));
}

void refuse_blocked_function(sqlite3_context* context, const std::string& name,
                             const std::string& obstacle) {
  const std::string text =
      name +
      "() would differ between processors, because an index or a generated column cannot take "
      "correctly rounded results (" +
      obstacle + "): drop that, correct the rows, and create it again";
  sqlite3_result_error(context, text.c_str(), -1);
  sqlite3_result_error_code(context, SQLITE_AUTH);
}

// The original decides which arguments give NULL.
void call_inexact_function(const InexactFunction& function, SqlConnection& connection,
                           OriginalFunction& original, sqlite3_context* context,
                           SqlArguments arguments) {
  if (original.call(context, arguments) != SQLITE_FLOAT) return;
  try {
    const SqlRounding::Kind kind = connection.rounding().kind();
    if (kind == SqlRounding::Kind::kAlike) {
      sqlite3_result_double(context, rounded_result(function, arguments));
    } else if (kind == SqlRounding::Kind::kBlocked && connection.rules() == SqlRules::kEntry &&
               !connection.is_own()) {
      refuse_blocked_function(context, function.name, connection.rounding().obstacle());
    }
  } catch (const SqlError& error) {
    sqlite3_result_error_code(context, error.code());
  }
}

}  // namespace

int replace_inexact_functions(SqlConnection& connection) {
  if (sqlite3_compileoption_used("ENABLE_MATH_FUNCTIONS") == 0) return SQLITE_OK;
  for (const InexactFunction& function : kInexactFunctions) {
    const int code =
        replace_function(connection.handle(), {function.name, function.of_one != nullptr ? 1 : 2},
                         std::bind_front(call_inexact_function, function, std::ref(connection)));
    if (code != SQLITE_OK) return code;
  }
  return SQLITE_OK;
}

std::vector<std::string_view> inexact_functions() {
  std::vector<std::string_view> names;
  names.reserve(kInexactFunctions.size());
  for (const InexactFunction& function : kInexactFunctions) names.emplace_back(function.name);
  return names;
}

}  // namespace synod::detail
