// File: decorations/recommended.hpp
//
// The decorations that a production node should have, and a choice among all by name:
//
//   synod::decorate_recommended(node);
//
// It works with every subset of the decorations: those that are not built are left out.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/decoration.hpp>

namespace synod {

// In the order in which a node gets them.
using DecorationList = std::vector<std::unique_ptr<Decoration>>;

// The recommended set, less `without`, plus `with`. Both are names with commas between them; `all`
// stands for every decoration that is built. A decoration's own name overrules `all`.
struct DecorationChoice {
  std::string with = {};
  std::string without = {};
};

// Each decoration has its default options.
[[nodiscard]] DecorationList recommended_decorations();
// InvalidArgument, with a sentence for a person, if a name is unknown, if both lists contain it, or
// if `with` names a decoration that is not built.
[[nodiscard]] absl::StatusOr<DecorationList> choose_decorations(const DecorationChoice& choice);

// Replaces the T in `list` by one with these options, and returns it; null if the list has no T.
template <class T>
T* set_options(DecorationList& list, typename T::Options options) {
  auto made = std::make_unique<T>(std::move(options));
  for (std::unique_ptr<Decoration>& decoration : list) {
    if (decoration->name() != made->name()) continue;
    T* const result = made.get();
    decoration = std::move(made);
    return result;
  }
  return nullptr;
}

// Call these before the synod::Node starts.
template <class AnyNode>
void decorate_with(AnyNode& node, DecorationList list) {
  for (std::unique_ptr<Decoration>& decoration : list) node.decorate(std::move(decoration));
}
template <class AnyNode>
void decorate_recommended(AnyNode& node) {
  decorate_with(node, recommended_decorations());
}

}  // namespace synod
