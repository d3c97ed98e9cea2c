#include <synod/decorations/recommended.hpp>

#include <algorithm>
#include <string_view>

#include <synod/text.hpp>

#include "built_decorations.hpp"

namespace synod {
namespace {

enum class Advice : std::uint8_t { kRecommended, kOnRequest };

struct Row {
  std::string_view name;
  Advice advice;
  std::unique_ptr<Decoration> (*make)() = nullptr;  // Null: it is not built.
};

// Only the decorations that are built have their headers included. The other classes are
// incomplete.
template <class T>
constexpr Row row(std::string_view name, Advice advice) {
  if constexpr (requires { T::recommended(); }) {
    return {name, advice, []() -> std::unique_ptr<Decoration> { return T::recommended(); }};
  } else if constexpr (requires { sizeof(T); }) {
    return {name, advice, []() -> std::unique_ptr<Decoration> { return std::make_unique<T>(); }};
  } else {
    return {name, advice};
  }
}

// In the order in which a node gets them. A decoration's appends pass only through those above it.
constexpr Row kRows[] = {
    row<class TrackLeadership>("track_leadership", Advice::kRecommended),
    row<class Heartbeats>("heartbeats", Advice::kRecommended),
    row<class Autofill>("autofill", Advice::kOnRequest),
    row<class CatchUp>("catch_up", Advice::kRecommended),
    row<class EnsureLeadership>("ensure_leadership", Advice::kRecommended),
    row<class MasterLeases>("master_leases", Advice::kOnRequest),
    row<class Snapshots>("snapshots", Advice::kOnRequest),
    row<class Verification>("verification", Advice::kRecommended),
    row<class OutcomeCheck>("outcome_check", Advice::kRecommended),
    row<class Delegation>("delegation", Advice::kRecommended),
    // These do nothing unless the state has their components.
    row<class MemberControl>("membership", Advice::kRecommended),
    row<class WindowControl>("window", Advice::kRecommended),
    row<class Leaser>("leases", Advice::kRecommended),
};

using Names = std::vector<std::string_view>;

Names split_names(std::string_view text) {
  Names names;
  while (!(text = trim_blanks(text)).empty()) {
    const std::size_t comma = text.find(',');
    names.push_back(trim_blanks(text.substr(0, comma)));
    text = comma == std::string_view::npos ? std::string_view() : text.substr(comma + 1);
  }
  return names;
}

bool has_name(const Names& names, std::string_view name) {
  return std::ranges::contains(names, name);
}

absl::Status refuse_choice(const std::string& why) {
  std::string built;
  for (const Row& each : kRows) {
    if (each.make != nullptr) built += (built.empty() ? "" : ", ") + std::string(each.name);
  }
  return absl::InvalidArgumentError(why + "; this build has: " + (built.empty() ? "none" : built));
}

std::string option_of(std::string name) {
  for (char& letter : name) {
    if ('a' <= letter && letter <= 'z') letter = static_cast<char>(letter - 'a' + 'A');
  }
  return "SYNOD_" + name;
}

absl::Status check_name(const std::string& name, const Names& with, const Names& without) {
  const Row* const found = std::ranges::find(kRows, name, &Row::name);
  if (found == std::end(kRows) && name != "all") {
    return refuse_choice("no decoration is called '" + name + "'");
  }
  if (!has_name(with, name)) return absl::OkStatus();
  if (has_name(without, name)) return refuse_choice("'" + name + "' is both wanted and left out");
  if (name == "all" || found->make != nullptr) return absl::OkStatus();
  return refuse_choice("the decoration " + name + " is not built: turn on the CMake option " +
                       option_of(name) + ", and do not leave it out of SYNOD_DECORATIONS");
}

bool is_chosen(const Row& each, const Names& with, const Names& without) {
  if (has_name(with, each.name)) return true;
  if (has_name(without, each.name) || has_name(without, "all")) return false;
  return each.advice == Advice::kRecommended || has_name(with, "all");
}

DecorationList make_chosen(const Names& with, const Names& without) {
  DecorationList list;
  list.reserve(std::size(kRows));
  for (const Row& each : kRows) {
    if (each.make != nullptr && is_chosen(each, with, without)) list.push_back(each.make());
  }
  return list;
}

}  // namespace

DecorationList recommended_decorations() { return make_chosen({}, {}); }

absl::StatusOr<DecorationList> choose_decorations(const DecorationChoice& choice) {
  const Names with = split_names(choice.with);
  const Names without = split_names(choice.without);
  for (const Names& names : {with, without}) {
    for (const std::string_view name : names) {
      if (absl::Status status = check_name(std::string(name), with, without); !status.ok()) {
        return status;
      }
    }
  }
  return make_chosen(with, without);
}

}  // namespace synod
