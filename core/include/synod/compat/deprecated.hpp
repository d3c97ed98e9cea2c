// File: deprecated.hpp
//
// Macros for the declarations that only programs of release 0.1 need. Not for applications.
#pragma once

#include <cstddef>
#include <tuple>
#include <type_traits>
#include <utility>

// Between these two, the library may declare and use such names without a warning.
#define SYNOD_OLD_NAMES_BEGIN                                                                    \
  _Pragma("GCC diagnostic push") _Pragma("GCC diagnostic ignored \"-Wdeprecated-declarations\"") \
      _Pragma("GCC diagnostic ignored \"-Woverloaded-virtual\"")
#define SYNOD_OLD_NAMES_END _Pragma("GCC diagnostic pop")

// A name that still works, and one that does not. Both messages say what to write instead.
#define SYNOD_OLD(instead) [[deprecated("Synod 0.1: " instead)]]
#define SYNOD_GONE(instead) __attribute__((unavailable("Synod 0.1: " instead)))

// In a struct with deprecated members: a structured binding sees only the listed ones. It also
// needs SYNOD_BINDABLE(Type) in the global namespace.
#define SYNOD_BINDS(...)                            \
  template <std::size_t kPlace>                     \
  constexpr auto& get()& {                          \
    return std::get<kPlace>(std::tie(__VA_ARGS__)); \
  }                                                 \
  template <std::size_t kPlace>                     \
  constexpr const auto& get() const& {              \
    return std::get<kPlace>(std::tie(__VA_ARGS__)); \
  }                                                 \
  template <std::size_t kPlace>                     \
  constexpr auto&& get()&& {                        \
    return std::move(get<kPlace>());                \
  }                                                 \
  using BoundMembers = decltype(std::tie(__VA_ARGS__))

#define SYNOD_BINDABLE(Type)                                             \
  template <>                                                            \
  struct std::tuple_size<Type> : std::tuple_size<Type::BoundMembers> {}; \
  template <std::size_t kPlace>                                          \
  struct std::tuple_element<kPlace, Type>                                \
      : std::remove_reference<std::tuple_element_t<kPlace, Type::BoundMembers>> {}
