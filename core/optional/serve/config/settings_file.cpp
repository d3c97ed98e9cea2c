#include "settings_file.hpp"

#include <algorithm>
#include <numeric>
#include <optional>
#include <vector>

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <toml++/toml.h>

#include <synod/detail/encoding/json_string.hpp>
#include <synod/text.hpp>
#include <synod/text_file.hpp>

namespace synod::settings_detail {
namespace {

std::size_t edit_distance(std::string_view from, std::string_view to) {
  std::vector<std::size_t> row(to.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (const char letter : from) {
    std::size_t diagonal = row[0]++;
    for (std::size_t i = 1; i < row.size(); ++i) {
      const std::size_t replaced = diagonal + (letter == to[i - 1] ? 0 : 1);
      diagonal = row[i];
      row[i] = std::min({replaced, row[i] + 1, row[i - 1] + 1});
    }
  }
  return row.back();
}

std::string_view last_part(std::string_view key) { return key.substr(key.rfind('.') + 1); }

std::optional<std::string> item_text(const toml::node& node) {
  if (const auto* const text = node.as_string()) return text->get();
  if (const auto* const number = node.as_integer()) return std::to_string(number->get());
  return std::nullopt;
}

std::optional<std::string> list_text(const toml::node& node) {
  if (!node.is_array()) return item_text(node);
  std::vector<std::string> items;
  for (const toml::node& item : *node.as_array()) {
    const std::optional<std::string> text = item_text(item);
    if (!text.has_value()) return std::nullopt;
    items.push_back(*text);
  }
  return absl::StrJoin(items, ",");
}

// The error says what the value should have been.
absl::StatusOr<std::string> value_text(const toml::node& node, SettingType type) {
  const auto needs = [](const char* what) { return absl::InvalidArgumentError(what); };
  std::optional<std::string> text;
  if (type == SettingType::kSwitch) {
    if (!node.is_boolean()) return needs("true or false, without quotes");
    text = node.as_boolean()->get() ? "true" : "false";
  } else if (type == SettingType::kList) {
    text = list_text(node);
    if (!text.has_value()) return needs(R"(a list such as ["a", "b"])");
  } else if (type == SettingType::kText) {
    if (!node.is_string()) return needs("text in quotes, with its unit if it is a time");
    text = item_text(node);
  } else {
    text = item_text(node);
    if (!text.has_value()) return needs("a whole number");
  }
  if (std::ranges::any_of(*text, [](unsigned char each) { return each < ' '; }))
    return needs("text without control characters: write a backslash twice");
  return *text;
}

bool is_section(const std::string& name, const KeyTypes& keys) {
  const auto next = keys.lower_bound(name + ".");
  return next != keys.end() && next->first.starts_with(name + ".");
}

std::string place_in(const std::string& path, const toml::source_region& source) {
  return absl::StrCat(path, ", line ", source.begin.line);
}

// toml++ follows the parts of a dotted key by recursion, and bounds only the arrays and inline
// tables. The parts of the keys that open these add up.
std::string why_too_deep(const std::string& text) {
  constexpr std::ptrdiff_t kDotsMax = 2000;
  std::ptrdiff_t nested = 0;
  int number = 0;
  for (const std::string_view line : std::vector<std::string>(absl::StrSplit(text, '\n'))) {
    ++number;
    const std::ptrdiff_t dots = std::ranges::count(line, '.');
    if (dots > kDotsMax) return absl::StrCat("line ", number, " has too many dots: break it up");
    const std::string_view opener = line.substr(0, line.find_last_of("[{") + 1);
    if (opener.contains('=')) nested += std::ranges::count(opener, '.');
    if (nested > kDotsMax) return absl::StrCat("line ", number, ": the keys nest too deeply");
  }
  return {};
}

// TOML has the strings of JSON, but forbids a bare DEL in them.
std::string string_literal(std::string_view text) {
  return absl::StrReplaceAll(json_string(text), {{"\x7f", "\\u007f"}});
}

struct FileReader {
  absl::Status read(const toml::table& table, const std::string& prefix) {
    for (const auto& [name, node] : table) {
      const std::string key = prefix + std::string(name.str());
      absl::Status status = node.is_table() && is_section(key, keys)
                                ? read(*node.as_table(), key + ".")
                                : read_value(key, node, place_in(path, name.source()));
      if (!status.ok()) return status;
    }
    return absl::OkStatus();
  }

  absl::Status read_value(const std::string& key, const toml::node& node,
                          const std::string& place) {
    const auto wrong = [&place](const std::string& why) {
      return absl::InvalidArgumentError(place + ": " + why);
    };
    const auto known = keys.find(key);
    if (known == keys.end()) return wrong(unknown_key(key, keys));
    const absl::StatusOr<std::string> text = value_text(node, known->second);
    if (!text.ok()) return wrong(key + " needs " + std::string(text.status().message()));
    // TOML takes "a.b" in quotes for another key than a.b.
    if (!values.try_emplace(key, FileValue{*text, place}).second)
      return wrong(key + " is set twice");
    return absl::OkStatus();
  }

  const std::string& path;
  const KeyTypes& keys;
  FileValues values = {};
};

}  // namespace

absl::StatusOr<FileValues> read_settings_file(const std::string& path, const KeyTypes& keys) {
  const absl::StatusOr<std::string> text = read_text_file(path);
  if (!text.ok()) return text.status();
  if (const std::string why = why_too_deep(*text); !why.empty())
    return absl::InvalidArgumentError(path + ", " + why);
  try {
    FileReader reader{path, keys};
    absl::Status status = reader.read(toml::parse(*text), "");
    if (!status.ok()) return status;
    return std::move(reader.values);
  } catch (const toml::parse_error& error) {
    return absl::InvalidArgumentError(
        absl::StrCat(place_in(path, error.source()), ", column ", error.source().begin.column,
                     ": this is not TOML (", std::string(error.description()),
                     "). Text, times and sizes with a unit need straight quotes"));
  }
}

// A key in the wrong section is the usual slip, because a section lasts until the next one.
std::string unknown_key(const std::string& key, const KeyTypes& keys) {
  if (is_section(key, keys)) return key + " is a section: write [" + key + "], and its keys below";
  const std::string shown = key.substr(0, 100);
  std::string meant;
  std::size_t least = 4;
  for (const auto& [known, type] : keys) {
    std::size_t distance = edit_distance(shown, known);
    if (last_part(known) == last_part(key)) distance = std::min<std::size_t>(distance, 3);
    if (distance >= least || distance >= shown.size()) continue;
    least = distance;
    meant = known;
  }
  std::string text = "there is no setting " + shown;
  if (meant.empty()) return text + ": --check-config lists them";
  const bool is_below_section = meant == last_part(key);
  return text + (is_below_section ? ": put " + meant + " above the first [section]"
                                  : ": did you mean " + meant + "?");
}

std::optional<std::string> text_of_toml(const std::string& text, SettingType type) {
  if (text.find_first_of("\"'[") != 0 || !why_too_deep(text).empty()) return std::nullopt;
  try {
    const toml::table table = toml::parse("value = " + text);
    const absl::StatusOr<std::string> meant = value_text(*table.get("value"), type);
    return meant.ok() && table.size() == 1 ? std::optional(*meant) : std::nullopt;
  } catch (const toml::parse_error&) {
    return std::nullopt;
  }
}

std::string toml_text(SettingType type, const std::string& value) {
  if (type == SettingType::kList) {
    std::vector<std::string> items = split_list(value);
    for (std::string& item : items) item = string_literal(item);
    return "[" + absl::StrJoin(items, ", ") + "]";
  }
  std::int64_t number = 0;
  const bool is_bare = type == SettingType::kSwitch ||
                       (type != SettingType::kText && absl::SimpleAtoi(value, &number));
  return is_bare ? value : string_literal(value);
}

}  // namespace synod::settings_detail
