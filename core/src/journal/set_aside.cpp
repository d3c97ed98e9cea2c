#include "journal/set_aside.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <utility>

#include "journal/format.hpp"

namespace synod::journal_format {
namespace {

constexpr std::string_view kIncomplete = "incomplete";

// "copied-3-mark" is the mark of set 3.
struct Parts {
  std::string_view set;
  std::uint64_t number = 0;
  std::string_view name;
};

std::optional<Parts> parts_of(std::string_view stored, std::string_view kind) {
  if (!stored.starts_with(kind) || !stored.substr(kind.size()).starts_with('-'))
    return std::nullopt;
  Parts parts;
  const char* const begin = stored.data() + kind.size() + 1;
  const char* const end = stored.data() + stored.size();
  const auto [after, error] = std::from_chars(begin, end, parts.number);
  if (error != std::errc() || after == end || *after != '-') return std::nullopt;
  const auto size = static_cast<std::size_t>(after - stored.data());
  parts.set = stored.substr(0, size);
  parts.name = stored.substr(size + 1);
  return parts;
}

std::optional<Parts> parts_of(std::string_view stored) {
  const auto damaged = parts_of(stored, kDamaged);
  return damaged.has_value() ? damaged : parts_of(stored, kCopied);
}

}  // namespace

bool is_of_a_journal(std::string_view name) {
  return name == kMarkName || segment_sequence(name).has_value() ||
         snapshot_round(name).has_value();
}

std::optional<SetAside> set_aside_as(std::string_view stored) {
  const auto parts = parts_of(stored);
  if (!parts.has_value() || !is_of_a_journal(parts->name)) return std::nullopt;
  return SetAside{std::string(parts->set), std::string(parts->name)};
}

std::string set_aside_name(std::string_view set, std::string_view name) {
  return std::string(set) + "-" + std::string(name);
}

std::string next_set(std::string_view kind, const std::vector<std::string>& names) {
  std::uint64_t last = 0;
  for (const std::string& name : names) {
    if (const auto parts = parts_of(name, kind)) last = std::max(last, parts->number);
  }
  return set_aside_name(kind, std::to_string(last + 1));
}

std::optional<std::string> incomplete_set(const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    const auto parts = parts_of(name);
    if (parts.has_value() && parts->name == kIncomplete) return std::string(parts->set);
  }
  return std::nullopt;
}

Step mark_incomplete(FileSystem& files, const std::string& set) {
  return [&files, name = set_aside_name(set, kIncomplete)](FileSystem::Done next) {
    files.create(name, 0, std::move(next));
  };
}

Step mark_complete(FileSystem& files, const std::string& set) {
  return [&files, name = set_aside_name(set, kIncomplete)](FileSystem::Done next) {
    files.remove(name, std::move(next));
  };
}

}  // namespace synod::journal_format
