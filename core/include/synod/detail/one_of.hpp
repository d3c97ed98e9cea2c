// File: one_of.hpp
//
// A std::variant whose constructors, assignments and destructor are compiled once, in the library.
// For a variant of thirty kinds, they would cost each source file several seconds.
#pragma once

#include <concepts>
#include <cstddef>
#include <utility>
#include <variant>

namespace synod {

// The place of Kind in a variant, or the variant's size if it has no such kind.
template <class Kind, class... Kinds>
consteval std::size_t place_in(const std::variant<Kinds...>* /*list*/) {
  std::size_t place = 0;
  (void)((std::same_as<Kind, Kinds> || (++place, false)) || ...);
  return place;
}

// `Kinds::List` is the variant. std::visit, std::get_if and the like work as usual.
template <class Kinds>
class OneOf : public Kinds::List {
  using List = typename Kinds::List;
  template <class Kind>
  static constexpr std::size_t kPlace = place_in<Kind>(static_cast<const List*>(nullptr));

 public:
  static constexpr std::size_t kKinds = std::variant_size_v<List>;

  OneOf();
  template <class Kind>
    requires(kPlace<Kind> < kKinds)
  OneOf(Kind kind) : OneOf(kPlace<Kind>, &kind) {}
  // Runs faster than the constructor above, but takes longer to compile.
  template <class Kind, class... Arguments>
  explicit OneOf(std::in_place_type_t<Kind> type, Arguments&&... arguments)
      : List(type, std::forward<Arguments>(arguments)...) {}
  OneOf(const OneOf& other);
  OneOf(OneOf&& other) noexcept;
  OneOf& operator=(const OneOf& other);
  OneOf& operator=(OneOf&& other) noexcept;
  ~OneOf();

 private:
  OneOf(std::size_t place, void* moved);
};

// A OneOf<Kinds>, or one of its kinds.
template <class T, class Kinds>
concept KindOrOneOf =
    std::same_as<T, OneOf<Kinds>> ||
    (place_in<T>(static_cast<const typename Kinds::List*>(nullptr)) < OneOf<Kinds>::kKinds);

}  // namespace synod
