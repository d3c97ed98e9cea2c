// File: reflection.hpp
//
// Gives a marked aggregate its serialize(), with the names of its fields. Only the sources that
// include this header need GCC's flags -std=c++26 -freflection.
//
//   struct [[=synod::kSerialized]] Point {
//     std::int32_t x = 0;
//     std::int32_t y = 0;
//   };
//   struct [[=synod::kGrowing]] Buy {  // As with synod/added_fields.hpp.
//     std::int64_t books = 0;
//     [[=synod::Since{1}]] std::int64_t price = 0;
//   };
//
// The bytes are those of a serialize() that lists the fields of the bases, which must be marked
// too, and then the struct's own, in the order of their declarations. So never reorder fields.
#pragma once

#if !defined(__cpp_impl_reflection)
#error "synod/reflection.hpp needs GCC 16 with -std=c++26 -freflection"
#endif

#include <cstddef>
#include <meta>
#include <type_traits>
#include <utility>
#include <vector>

#include <cereal/cereal.hpp>

#include <synod/added_fields.hpp>
#include <synod/version.hpp>

namespace synod {

// The type of the marks for an aggregate.
struct Serialized {
  bool grows = false;  // Whether its serialize() ends with added_fields().
};
// Marks an aggregate whose fields never change.
inline constexpr Serialized kSerialized{.grows = false};
// Marks an aggregate that later releases can add fields to.
inline constexpr Serialized kGrowing{.grows = true};

// Marks a field that a later release has added to an aggregate with the mark kGrowing.
struct Since {
  StateVersion version = 0;  // Of the state.
};

namespace reflection_detail {

template <class Mark>
consteval bool has_mark(std::meta::info marked) {
  return !std::meta::annotations_of_with_type(marked, ^^Mark).empty();
}

template <class Mark>
consteval Mark mark_of(std::meta::info marked) {
  return std::meta::extract<Mark>(std::meta::annotations_of_with_type(marked, ^^Mark).front());
}

template <class T>
concept Marked = std::is_class_v<T> && has_mark<Serialized>(std::meta::dealias(^^T));

// The fields that have a mark Since, or the others.
consteval auto fields_of(std::meta::info type, bool are_added) {
  std::vector<std::meta::info> fields;
  for (const std::meta::info field :
       std::meta::nonstatic_data_members_of(type, std::meta::access_context::unchecked())) {
    if (has_mark<Since>(field) == are_added) fields.push_back(field);
  }
  return std::define_static_array(fields);
}

template <std::meta::info kField>
inline constexpr const char* kName = std::define_static_string(std::meta::identifier_of(kField));

template <std::meta::info kField>
constexpr auto later_field() {
  constexpr StateVersion kSince = mark_of<Since>(kField).version;
  return since(kSince, kName<kField>, &[:kField:]);
}

template <class Archive, class T>
void pass_fields([[maybe_unused]] Archive& archive, [[maybe_unused]] T& value) {
  static_assert(std::is_aggregate_v<T> && Marked<T>,
                "synod: a marked type and its bases must all be marked aggregates");
  static constexpr auto kBases =
      std::define_static_array(std::meta::bases_of(^^T, std::meta::access_context::unchecked()));
  static constexpr auto kFirst = fields_of(^^T, false);
  static constexpr auto kAdded = fields_of(^^T, true);
  template for (constexpr std::meta::info kBase : kBases) {
    pass_fields(archive, static_cast<typename[:std::meta::type_of(kBase):]&>(value));
  }
  template for (constexpr std::meta::info kField : kFirst) {
    archive(cereal::make_nvp(kName<kField>, value.[:kField:]));
  }
  if constexpr (mark_of<Serialized>(std::meta::dealias(^^T)).grows) {
    [&]<std::size_t... kPlaces>(std::index_sequence<kPlaces...>) {
      added_fields(archive, value, later_field<kAdded[kPlaces]>()...);
    }(std::make_index_sequence<kAdded.size()>());
  } else {
    static_assert(kAdded.empty(),
                  "synod: a field with the mark Since needs a struct that has had the mark "
                  "kGrowing from its first release");
  }
}

}  // namespace reflection_detail
}  // namespace synod

namespace cereal {

// cereal finds this function for every archive, because each has a base in this namespace.
template <class Archive, synod::reflection_detail::Marked T>
void CEREAL_SERIALIZE_FUNCTION_NAME(Archive& archive, T& value) {
  synod::reflection_detail::pass_fields(archive, value);
}

}  // namespace cereal
