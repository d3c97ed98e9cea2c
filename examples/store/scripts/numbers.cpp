// Stands between Lua and the C library's functions for numbers: see CMakeLists.txt.
#include <algorithm>
#include <charconv>
#include <cstdarg>
#include <cstdio>
#include <cstring>

#include <synod/quad_math.hpp>

#include "store/scripts/internals.hpp"
#include "store/scripts/library.hpp"

namespace store::scripts {
namespace {

double rounded(synod::Quad result) {
  spend(3000);
  return static_cast<double>(result);
}

// Each of Lua's formats has one conversion, at its end, and its buffer is large enough.
int format_value(char* out, const char* format, va_list arguments) {
  constexpr std::size_t kBytesMax = 512;
  int size = 0;
  if (Text(format) == LUA_NUMBER_FMT) {
    const NumberText number(va_arg(arguments, double), 14);
    out[number.text().copy(out, kBytesMax)] = '\0';
    return static_cast<int>(number.text().size());
  }
  if (Text("eEfgG").find(Text(format).back()) != Text::npos) {
    size = std::snprintf(out, kBytesMax, format, with_plain_nan(va_arg(arguments, double)));
    spend(500);
  } else {
    size = std::vsnprintf(out, kBytesMax, format, arguments);
  }
  spend(100 + 20 * size);
  return size;
}

}  // namespace

NumberText::NumberText(double number, int digits) {
  spend(200);
  const char* end = std::to_chars(text_, std::end(text_), with_plain_nan(number),
                                  std::chars_format::general, digits)
                        .ptr;
  size_ = end - text_;
}

// NOLINTBEGIN(readability-identifier-naming)
extern "C" {

double __wrap_acos(double x) { return rounded(synod::quad_acos(x)); }
double __wrap_asin(double x) { return rounded(synod::quad_asin(x)); }
double __wrap_atan(double x) { return rounded(synod::quad_atan(x)); }
double __wrap_atan2(double y, double x) { return rounded(synod::quad_atan2(y, x)); }
double __wrap_cos(double x) { return rounded(synod::quad_cos(x)); }
double __wrap_cosh(double x) { return rounded(synod::quad_cosh(x)); }
double __wrap_exp(double x) { return rounded(synod::quad_exp(x)); }
double __wrap_log(double x) { return rounded(synod::quad_log(x)); }
double __wrap_log10(double x) { return rounded(synod::quad_log10(x)); }
double __wrap_sin(double x) { return rounded(synod::quad_sin(x)); }
double __wrap_sinh(double x) { return rounded(synod::quad_sinh(x)); }
double __wrap_tan(double x) { return rounded(synod::quad_tan(x)); }
double __wrap_tanh(double x) { return rounded(synod::quad_tanh(x)); }

double __wrap_pow(double x, double y) {
  if (y == 2) return x * x;
  if (x == 2 && std::abs(y) < 1000 && y == std::floor(y)) return std::ldexp(1, static_cast<int>(y));
  return rounded(synod::quad_pow(x, y));
}

// It is exact, but takes a step for each bit of the quotient.
double __wrap_fmod(double x, double y) {
  spend(std::abs(x) < std::abs(y) * 0x1p64 ? 200 : 10'000);
  return std::fmod(x, y);
}

int __wrap_luaO_str2d(const char* text, double* number) {
  spend(100 + 10 * std::strlen(text));
  const int is_number = internals::luaO_str2d(text, number);
  *number = with_plain_nan(*number);
  return is_number;
}

int __wrap_sprintf(char* out, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int size = format_value(out, format, arguments);
  va_end(arguments);
  return size;
}

// A Lua that was compiled with _FORTIFY_SOURCE calls this instead.
int __wrap___sprintf_chk(char* out, int /*level*/, std::size_t /*room*/, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  const int size = format_value(out, format, arguments);
  va_end(arguments);
  return size;
}

}  // extern "C"
// NOLINTEND(readability-identifier-naming)

}  // namespace store::scripts
