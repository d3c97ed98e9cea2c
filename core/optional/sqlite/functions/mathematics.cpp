// The C library chooses its code for `double` by the processor's features, and the results differ
// in the last bit. With 128 bits it computes in software, and so alike everywhere.
#include <array>
#include <cstdint>
#include <optional>

#include "sqlite/connection.hpp"
#include "sqlite/entry/entry.hpp"
#include "sqlite/functions/functions.hpp"
#include "sqlite/functions/original.hpp"
#include "sqlite/tables.hpp"

namespace synod::detail {

#ifdef __x86_64__
using SqlQuad = __float128;
#else
using SqlQuad = long double;
#endif
// The C library declares these only for some compilers.
SqlQuad quad_acos(SqlQuad) asm("acosf128");
SqlQuad quad_acosh(SqlQuad) asm("acoshf128");
SqlQuad quad_asin(SqlQuad) asm("asinf128");
SqlQuad quad_asinh(SqlQuad) asm("asinhf128");
SqlQuad quad_atan(SqlQuad) asm("atanf128");
SqlQuad quad_atan2(SqlQuad, SqlQuad) asm("atan2f128");
SqlQuad quad_atanh(SqlQuad) asm("atanhf128");
SqlQuad quad_cos(SqlQuad) asm("cosf128");
SqlQuad quad_cosh(SqlQuad) asm("coshf128");
SqlQuad quad_exp(SqlQuad) asm("expf128");
SqlQuad quad_log(SqlQuad) asm("logf128");
SqlQuad quad_log10(SqlQuad) asm("log10f128");
SqlQuad quad_log2(SqlQuad) asm("log2f128");
SqlQuad quad_pow(SqlQuad, SqlQuad) asm("powf128");
SqlQuad quad_sin(SqlQuad) asm("sinf128");
SqlQuad quad_sinh(SqlQuad) asm("sinhf128");
SqlQuad quad_tan(SqlQuad) asm("tanf128");
SqlQuad quad_tanh(SqlQuad) asm("tanhf128");

namespace {

SqlQuad quad_log_to_base(SqlQuad base, SqlQuad number) { return quad_log(number) / quad_log(base); }

// It has exactly one of the two pointers.
struct InexactFunction {
  const char* name;
  SqlQuad (*of_one)(SqlQuad) = nullptr;
  SqlQuad (*of_two)(SqlQuad, SqlQuad) = nullptr;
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
  const SqlQuad first = sqlite3_value_double(arguments[0]);
  if (function.of_one != nullptr) return static_cast<double>(function.of_one(first));
  return static_cast<double>(function.of_two(first, sqlite3_value_double(arguments[1])));
}

// A function that an index or a generated column uses keeps the original's results. The database
// may hold these from an older format or from plain SQLite, and would no longer find its rows.
class AlikeFunction {
 public:
  AlikeFunction(InexactFunction function, SqlConnection& connection, const SqlEntryPointer* writer)
      : function_(function), connection_(&connection), writer_(writer) {}

  // The original decides which arguments give NULL.
  void operator()(OriginalFunction& original, sqlite3_context* context, SqlArguments arguments) {
    if (original.call(context, arguments) != SQLITE_FLOAT || !has_newest_rules(writer_)) return;
    try {
      if (!is_stored()) sqlite3_result_double(context, rounded_result(function_, arguments));
    } catch (const SqlError& error) {
      sqlite3_result_error_code(context, error.code());
    }
  }

 private:
  bool is_stored() {
    if (writer_ != nullptr) return (*writer_)->is_used_by_schema(function_.name);
    const std::optional<std::int64_t> version = first_number(*connection_, "PRAGMA schema_version");
    if (version != schema_version_) is_stored_ = schema_derives_with(*connection_, function_.name);
    schema_version_ = version;
    return is_stored_;
  }

  InexactFunction function_;
  SqlConnection* connection_;
  const SqlEntryPointer* writer_;
  // What a reader has last found. It sees only commits, so a version stands for one schema.
  std::optional<std::int64_t> schema_version_;
  bool is_stored_ = false;
};

}  // namespace

int replace_inexact_functions(SqlConnection& connection, const SqlEntryPointer* writer) {
  if (sqlite3_compileoption_used("ENABLE_MATH_FUNCTIONS") == 0) return SQLITE_OK;
  for (const InexactFunction& function : kInexactFunctions) {
    const int code =
        replace_function(connection.handle(), {function.name, function.of_one != nullptr ? 1 : 2},
                         AlikeFunction(function, connection, writer));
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
