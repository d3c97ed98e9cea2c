// Makes printf() and format() fail beyond the limit on values, as all other functions do.
#include <cmath>
#include <cstdlib>
#include <cstring>
#include <string>

#include "sqlite/functions/functions.hpp"
#include "sqlite/functions/original.hpp"

namespace synod::detail {
namespace {

// The sum of the precisions of all %c in `format`, which is the first of the arguments.
double repeated_characters(const char* format, int count, sqlite3_value** arguments) {
  int next = 1;
  const auto take_number = [&]() -> double {
    if (*format == '*') {
      ++format;
      return next < count ? std::abs(double(sqlite3_value_int(arguments[next++]))) : 0;
    }
    const std::string digits(format, std::strspn(format, "0123456789"));
    format += digits.size();
    return std::strtod(digits.c_str(), nullptr);
  };
  double sum = 0;
  while ((format = std::strchr(format, '%')) != nullptr) {
    format += 1 + std::strspn(format + 1, "-+ #!0,");
    take_number();
    const bool has_precision = *format == '.';
    if (has_precision) ++format;
    const double precision = has_precision ? take_number() : 0;
    format += std::strspn(format, "l");
    if (*format == '\0') break;
    if (*format == 'c') sum += precision;
    if (*format != '%' && *format != 'n') ++next;
    ++format;
  }
  return sum;
}

void format_within_limit(OriginalFunction& original, sqlite3_context* context,
                         SqlArguments arguments) {
  // Without a format, the result is NULL.
  const auto* format =
      arguments.empty() ? nullptr : reinterpret_cast<const char*>(sqlite3_value_text(arguments[0]));
  if (format == nullptr) return;
  if (repeated_characters(format, int(arguments.size()), arguments.data()) >
      value_limit_of(context)) {
    return sqlite3_result_error_toobig(context);
  }
  if (original.call(context, arguments) != SQLITE_NULL) return;
  // SQLite also gives NULL if the format has printed nothing. With a letter before it, it has.
  const int type = original.call(context, arguments, "x");
  if (type == SQLITE_NULL) sqlite3_result_error_toobig(context);
  if (type == SQLITE_TEXT) sqlite3_result_null(context);
}

}  // namespace

int replace_formatting_functions(sqlite3* handle, const SqlEntryPointer* writer) {
  const auto format = [writer](OriginalFunction& original, sqlite3_context* context,
                               SqlArguments arguments) {
    // A blob is read as a text in the database's encoding, which the original's connection lacks.
    for (sqlite3_value* argument : arguments) {
      if (sqlite3_value_type(argument) == SQLITE_BLOB) sqlite3_value_text(argument);
    }
    if (has_newest_rules(writer)) return format_within_limit(original, context, arguments);
    original.call(context, arguments);
  };
  const int code = replace_function(handle, {"printf"}, format);
  return code == SQLITE_OK ? replace_function(handle, {"format"}, format) : code;
}

}  // namespace synod::detail
