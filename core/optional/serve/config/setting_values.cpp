// Reads and shows the common types of value.
#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <utility>

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/time/time.h>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/duration.hpp>
#include <synod/settings.hpp>
#include <synod/text.hpp>

namespace synod {
namespace {

constexpr Duration kLongestSetting = std::chrono::days(365);
constexpr std::array<std::pair<const char*, std::uint64_t>, 3> kByteUnits = {
    {{"GiB", 1u << 30}, {"MiB", 1u << 20}, {"KiB", 1u << 10}}};

std::optional<std::uint64_t> whole_number(std::string_view text) {
  std::uint64_t number = 0;
  return parse_whole(text, number) ? std::optional(number) : std::nullopt;
}

std::optional<std::uint64_t> number_of_bytes(std::string_view text) {
  for (const auto& [unit, size] : kByteUnits) {
    if (!text.ends_with(unit)) continue;
    const auto count = whole_number(trim_blanks(text.substr(0, text.size() - 3)));
    if (!count.has_value() || *count > UINT64_MAX / size) return std::nullopt;
    return *count * size;
  }
  return whole_number(text);
}

std::string text_of_bytes(std::uint64_t bytes) {
  for (const auto& [unit, size] : kByteUnits) {
    if (bytes > 0 && bytes % size == 0) return absl::StrCat(bytes / size, unit);
  }
  return std::to_string(bytes);
}

std::string text_of_time(Duration time) {
  if (time == Duration::max()) return "never";
  return time == Duration::zero() ? "0s" : absl::FormatDuration(absl::Microseconds(time.count()));
}

// The system takes 10.0.0.010 for 10.0.0.8, 10.0.5 for 10.0.0.5, and 7201 for 0.0.28.33.
bool is_plain_ipv4(std::string_view host) {
  const std::vector<std::string> parts = split_list(host, '.');
  const auto is_plain = [](const std::string& part) {
    return whole_number(part).value_or(UINT64_MAX) <= (part.starts_with('0') ? 7 : 255);
  };
  const bool is_short_form = host == "0" || (host.starts_with("127.") && parts.size() < 4);
  return (parts.size() == 4 || is_short_form) && std::ranges::all_of(parts, is_plain);
}

bool is_name_or_ipv4(std::string_view host) {
  if (!host.empty() && host.find_first_not_of("0123456789.") == host.npos)
    return is_plain_ipv4(host);
  return !host.starts_with('-') && std::ranges::all_of(host, [](unsigned char each) {
    return absl::ascii_isalnum(each) || each == '-' || each == '.' || each == '_';
  });
}

// With brackets only around IPv6, as every port takes it. Empty unless `text` is an address.
std::string plain_address(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == text.npos || whole_number(text.substr(colon + 1)).value_or(UINT64_MAX) > 65'535)
    return {};
  const std::string_view host = text.substr(0, colon);
  if (host.size() < 3 || !host.starts_with('[') || !host.ends_with(']'))
    return std::string(is_name_or_ipv4(host) ? text : "");
  const std::string inner(host.substr(1, host.size() - 2));
  if (is_name_or_ipv4(inner)) return inner + std::string(text.substr(colon));
  in6_addr number = {};
  const std::size_t percent = std::min(inner.find('%'), inner.size());
  const bool is_ipv6 = ::inet_pton(AF_INET6, inner.substr(0, percent).c_str(), &number) == 1;
  return std::string(is_ipv6 && inner.find_first_of(" \"',/[]", percent) == inner.npos ? text : "");
}

}  // namespace

SettingValue text_setting(std::string& target) {
  return {.read =
              [&target](const std::string& value) {
                target = value;
                return value.empty() ? "a value" : "";
              },
          .show = [&target] { return target; }};
}

SettingValue switch_setting(bool& target) {
  return {.type = SettingType::kSwitch,
          .read =
              [&target](const std::string& value) {
                target = value == "true";
                return target || value == "false" ? "" : "true or false";
              },
          .show = [&target] { return target ? "true" : "false"; }};
}

SettingValue address_setting(std::string& target) {
  return {.read =
              [&target](const std::string& value) {
                target = plain_address(trim_blanks(value));
                return target.empty() ? "HOST:PORT" : "";
              },
          .show = [&target] { return target; }};
}

SettingValue time_setting(Duration& target, Duration min) {
  const auto read = [&target, min, may_be_never = target == Duration::max()](
                        const std::string& value) -> std::string {
    const std::string_view text = trim_blanks(value);
    const bool is_never = may_be_never && text == "never";
    const std::optional<Duration> time = text == "0" ? Duration::zero() : parse_duration(text);
    if (is_never || (time >= min && time <= kLongestSetting)) {
      target = is_never ? Duration::max() : *time;
      return {};
    }
    return "a time such as 500ms, 10s or 1h30m, from " + text_of_time(min) + " to " +
           text_of_time(kLongestSetting) + (may_be_never ? ", or never" : "");
  };
  return {.read = read, .show = [&target] { return text_of_time(target); }};
}

SettingValue settings_detail::number(Number target, std::uint64_t min, std::uint64_t max,
                                     bool is_bytes) {
  const auto read = [set = std::move(target.set), min, max,
                     is_bytes](const std::string& value) -> std::string {
    const auto number = is_bytes ? number_of_bytes(value) : whole_number(value);
    if (number >= min && number <= max) {
      set(*number);
      return {};
    }
    if (!is_bytes) return absl::StrCat("a number from ", min, " to ", max);
    return absl::StrCat("a size such as 4096, 64KiB, 8MiB or 1GiB, from ", min, " to ", max,
                        " bytes");
  };
  const auto show = [get = std::move(target.get), is_bytes] {
    return is_bytes ? text_of_bytes(get()) : std::to_string(get());
  };
  return {SettingType::kNumber, read, show};
}

SettingValue settings_detail::choice(Number target, std::vector<std::string> names) {
  const auto read = [set = std::move(target.set), names](const std::string& value) {
    const auto found = std::ranges::find(names, trim_blanks(value));
    if (found == names.end()) return "one of " + absl::StrJoin(names, ", ");
    set(found - names.begin());
    return std::string();
  };
  const auto show = [get = std::move(target.get), all = std::move(names)] { return all[get()]; };
  return {SettingType::kText, read, show};
}

}  // namespace synod
