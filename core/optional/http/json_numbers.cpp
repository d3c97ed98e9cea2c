// How a Writer and a Reader spell numbers, durations and dates.
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <limits>
#include <optional>
#include <stdexcept>
#include <utility>

#include <absl/strings/ascii.h>
#include <absl/strings/charconv.h>
#include <absl/strings/str_format.h>
#include <absl/time/time.h>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/http/detail/json_text.hpp>

namespace synod::json {
namespace {

constexpr std::int64_t kNanosecondsInSecond = 1'000'000'000;
// It is above every integer and every duration, and a hundred times it still fits.
constexpr absl::int128 kMagnitudeMax = absl::MakeInt128(std::int64_t{1} << 56, 0);

template <class Number>
void put_number(std::string& out, Number value, bool is_quoted = false) {
  std::array<char, 32> digits{};
  if (is_quoted) out += '"';
  out.append(digits.data(), std::to_chars(digits.begin(), digits.end(), value).ptr);
  if (is_quoted) out += '"';
}

template <class Real>
void put_real(std::string& out, Real value) {
  if (!std::isfinite(value)) {
    out += std::isnan(value) ? R"("NaN")" : value > 0 ? R"("Infinity")" : R"("-Infinity")";
    return;
  }
  const std::size_t first = out.size();
  put_number(out, value);
  // Parsers take "-0" for an integer, which has no sign.
  if (out.find_first_of(".e", first) == std::string::npos) out += ".0";
}

template <class Real>
Real real_in(std::string_view text, bool is_number) {
  using Limits = std::numeric_limits<Real>;
  if (text == "NaN") return Limits::quiet_NaN();
  if (text == "Infinity") return Limits::infinity();
  if (text == "-Infinity") return -Limits::infinity();
  if (!is_number) Reader::refuse("this must be a number");
  // Unlike the standard's function, this one tells a tiny number, which becomes 0, from a huge one.
  Real value = 0;
  if (absl::from_chars(text.data(), text.data() + text.size(), value).ec != std::errc() &&
      std::abs(value) > 1)
    Reader::refuse("this number is out of range");
  return value;
}

bool take_sign(std::string_view& text, char sign) {
  const bool has_it = text.starts_with(sign);
  if (has_it) text.remove_prefix(1);
  return has_it;
}

// Returns a decimal number without a sign, times 10 to the `power`, if that is whole. It never
// rounds, as a double would.
std::optional<absl::int128> whole_value_of(std::string_view text, std::int64_t power) {
  absl::int128 value = 0;
  std::int64_t zeros = 0;  // They are not in `value` yet, because a negative power may cancel them.
  const auto shift = [&value](std::int64_t places) {
    for (; places > 0 && value != 0 && value <= kMagnitudeMax; --places) value *= 10;
  };
  if (text.empty() || !absl::ascii_isdigit(text[0])) return std::nullopt;
  for (bool is_fraction = false; !text.empty(); text.remove_prefix(1)) {
    if (text[0] == '.' && !std::exchange(is_fraction, true)) continue;
    if (!absl::ascii_isdigit(text[0])) break;
    power -= is_fraction ? 1 : 0;
    ++zeros;
    if (text[0] == '0') continue;
    shift(std::exchange(zeros, 0));
    value += text[0] - '0';
  }
  int exponent = 0;
  if (take_sign(text, 'e') || take_sign(text, 'E')) {
    take_sign(text, '+');
    if (!parse_whole(text, exponent)) return std::nullopt;
  } else if (!text.empty()) {
    return std::nullopt;
  }
  power += exponent + zeros;
  shift(power);
  if (value > kMagnitudeMax || (power < 0 && value != 0)) return std::nullopt;
  return value;
}

// Takes one number and its unit from the start of `text`.
std::optional<Nanoseconds> take_duration(std::string_view& text) {
  struct Unit {
    std::string_view name;
    int power;
    int factor;
  };
  static constexpr std::array<Unit, 6> kUnits = {
      {{"ns", 0, 1}, {"us", 3, 1}, {"ms", 6, 1}, {"s", 9, 1}, {"m", 10, 6}, {"h", 11, 36}}};
  const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
  text.remove_prefix(number.size());
  for (const Unit& unit : kUnits) {
    if (!text.starts_with(unit.name)) continue;
    text.remove_prefix(unit.name.size());
    return whole_value_of(number, unit.power).transform([&](auto time) {
      return time * unit.factor;
    });
  }
  return std::nullopt;
}

// Such as "-1.5s". Abseil's durations are too short for std::chrono::minutes::max().
std::string seconds_text(Nanoseconds time) {
  const Nanoseconds length = time < 0 ? -time : time;
  std::string text = absl::StrFormat("%s%d.%09d", time < 0 ? "-" : "",
                                     length / kNanosecondsInSecond, length % kNanosecondsInSecond);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text + 's';
}

}  // namespace

void Writer::integer(std::int64_t value) {
  put_number(out_, value, value > kExactMax || value < -kExactMax);
}

void Writer::integer(std::uint64_t value) {
  put_number(out_, value, value > std::uint64_t{kExactMax});
}

absl::int128 Reader::integer(std::int64_t min, std::uint64_t max) const {
  std::string_view digits = scalar();
  const bool is_negative = take_sign(digits, '-');
  if (const std::optional<absl::int128> magnitude = whole_value_of(digits, 0)) {
    const absl::int128 value = is_negative ? -*magnitude : *magnitude;
    if (value >= min && value <= max) return value;
  }
  refuse("this must be an integer from " + std::to_string(min) + " to " + std::to_string(max));
}

void Writer::real(double value) { put_real(out_, value); }
void Writer::real(float value) { put_real(out_, value); }
void Reader::real(double& value) const { value = real_in<double>(scalar(), is_number()); }
void Reader::real(float& value) const { value = real_in<float>(scalar(), is_number()); }

void Writer::duration(Nanoseconds time) { text(seconds_text(time)); }

Nanoseconds Reader::duration() const {
  const std::string small = absl::AsciiStrToLower(std::string(scalar()));
  std::string_view rest = small;
  const bool is_negative = take_sign(rest, '-');
  if (rest.starts_with("pt")) rest.remove_prefix(2);  // ISO 8601 has the same units after this.
  for (Nanoseconds sum = 0; const std::optional<Nanoseconds> part = take_duration(rest);) {
    sum += *part;
    if (sum > kMagnitudeMax) break;
    if (rest.empty()) return is_negative ? -sum : sum;
  }
  refuse(R"(this must be a duration with its unit, such as "1.5s", "500ms" or "1h30m")");
}

void Writer::date(Nanoseconds time) {
  using Limits = std::numeric_limits<std::int64_t>;
  const Nanoseconds seconds =
      std::clamp<Nanoseconds>(time / kNanosecondsInSecond, Limits::min(), Limits::max());
  const absl::Time moment =
      absl::FromUnixSeconds(static_cast<std::int64_t>(seconds)) +
      absl::Nanoseconds(static_cast<std::int64_t>(time % kNanosecondsInSecond));
  text(absl::FormatTime("%E4Y-%m-%dT%H:%M:%E*SZ", moment, absl::UTCTimeZone()));
}

Nanoseconds Reader::date(Nanoseconds unit) const {
  absl::Time moment;
  if (!absl::ParseTime(absl::RFC3339_full, std::string(scalar()), &moment, nullptr) ||
      moment == absl::InfiniteFuture() || moment == absl::InfinitePast())
    refuse(R"(this must be a time with its offset, such as "2030-01-31T12:00:00Z")");
  const std::int64_t seconds = absl::ToUnixSeconds(moment);
  const Nanoseconds time = Nanoseconds(seconds) * kNanosecondsInSecond +
                           absl::ToInt64Nanoseconds(moment - absl::FromUnixSeconds(seconds));
  return time - (time % unit + unit) % unit;
}

Nanoseconds nearest_nanoseconds(double time) {
  if (std::isnan(time) || std::abs(time) > static_cast<double>(kMagnitudeMax))
    throw std::range_error("a duration is not finite, or too long");
  return Nanoseconds(std::round(time));
}

absl::int128 whole_units(Nanoseconds time, Nanoseconds unit, absl::int128 min, absl::int128 max) {
  if (time % unit != 0) Reader::refuse("this must be a multiple of " + seconds_text(unit));
  if (time / unit < min || time / unit > max) Reader::refuse("this time is out of range");
  return time / unit;
}

}  // namespace synod::json
