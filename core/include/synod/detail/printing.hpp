// File: printing.hpp
//
// Lets the library's values print with <<, and so in GoogleTest. The text is for people, and may
// change. Each value type uses one of the macros at the end. Not for applications.
#pragma once

#include <chrono>
#include <concepts>
#include <cstddef>
#include <iosfwd>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace synod::printing {

class Printer;

template <class T>
concept HasText = requires(Printer& printer, const T& value) { print_value(printer, value); };
template <class T>
concept HasFields = requires(Printer& printer, const T& value) { value.print_fields(printer); };
template <class T>
concept Printable = HasText<T> || HasFields<T>;

// Writes a value, with whatever its fields hold. It recognises the standard's types by their
// members, so that it needs none of their headers.
class Printer {
 public:
  explicit Printer(std::ostream& out) : out_(out) {}

  template <class T>
  void add(const T& value) {
    if constexpr (HasText<T>) {
      print_value(*this, value);
    } else if constexpr (HasFields<T>) {
      put("{");
      const bool outer = std::exchange(is_first_field_, true);
      value.print_fields(*this);
      is_first_field_ = outer;
      put("}");
    } else if constexpr (std::same_as<T, bool>) {
      put(value ? "true" : "false");
    } else if constexpr (std::is_integral_v<T>) {
      put(std::to_string(value));
    } else if constexpr (std::is_empty_v<T> || std::is_null_pointer_v<T>) {
      put("none");
    } else if constexpr (std::convertible_to<const T&, std::string_view>) {
      add_text(value);
    } else {
      add_compound(value);
    }
  }
  // `names` has one for each value, between commas.
  template <class... Values>
  void add_fields(std::string_view names, const Values&... values) {
    ((put_next_name(names), add(values)), ...);
  }
  template <class Range>
  void add_each(const Range& range) {
    std::string_view separator;
    put("[");
    for (const auto& each : range) {
      put(std::exchange(separator, ", "));
      add(each);
    }
    put("]");
  }
  // In quotes, with escapes.
  void add_text(std::string_view text);
  // The same for the first bytes. It gives the size if there are more.
  void add_bytes(const std::byte* first, std::size_t size);
  // In the largest unit in which it is whole.
  void add_time(std::chrono::microseconds time);
  void put(std::string_view text);

 private:
  template <class T>
  void add_compound(const T& value) {
    if constexpr (requires { std::chrono::duration_cast<std::chrono::microseconds>(value); }) {
      add_time(std::chrono::duration_cast<std::chrono::microseconds>(value));
    } else if constexpr (requires { value.time_since_epoch(); }) {
      add(value.time_since_epoch());
    } else if constexpr (requires { add_bytes(value.data(), value.size()); }) {
      add_bytes(value.data(), value.size());
    } else if constexpr (requires { typename T::unexpected_type; }) {
      add_expected(value);
    } else if constexpr (requires { value ? add(*value) : void(); }) {
      value ? add(*value) : put("none");
    } else if constexpr (requires { value.valueless_by_exception(); }) {
      visit([this](const auto& kind) { this->add(kind); }, value);
    } else if constexpr (requires(std::ostream& out) { out << value; }) {
      out_ << value;
    } else if constexpr (requires { value.begin() != value.end(); }) {
      add_each(value);
    } else {
      put("(has no operator<<)");
    }
  }
  template <class T>
  void add_expected(const T& value) {
    if (!value.has_value()) {
      put("error ");
      add(value.error());
    } else if constexpr (std::is_void_v<typename T::value_type>) {
      put("none");
    } else {
      add(*value);
    }
  }
  void put_next_name(std::string_view& names);

  std::ostream& out_;
  bool is_first_field_ = true;
};

// The arguments of operator<<. Both need a conversion, so any operator of the program's own that
// fits is a better match, and none becomes ambiguous.
struct AnyStream {
  AnyStream(std::ostream& stream) : out(stream) {}  // NOLINT: converts.
  std::ostream& out;
};
struct AnyValue {
  template <Printable T>
  AnyValue(const T& printed)  // NOLINT: converts.
      : value(&printed),
        print([](Printer& printer, const void* at) { printer.add(*static_cast<const T*>(at)); }) {}
  const void* value;
  void (*print)(Printer&, const void*);
};

template <class T>
[[nodiscard]] std::string own_text(const T& value) {
  return value.text();
}

// The compiler's name for this function contains that of the enumerator.
template <auto kValue>
const char* signature_with() {
  return __PRETTY_FUNCTION__;
}
// Gives `number` if the signature names no enumerator.
[[nodiscard]] std::string enumerator_in(std::string_view signature, std::size_t number);

// As in the source, such as "kStale". Requires: the enumerators lie below 16.
template <class Enum>
[[nodiscard]] std::string enumerator(Enum value) {
  const auto number = static_cast<std::size_t>(value);
  return [number]<std::size_t... kEach>(std::index_sequence<kEach...>) {
    const char* const signatures[] = {signature_with<static_cast<Enum>(kEach)>()...};
    return enumerator_in(number < sizeof...(kEach) ? signatures[number] : "", number);
  }(std::make_index_sequence<16>());
}

}  // namespace synod::printing

namespace synod {

// A namespace within this one needs `using synod::operator<<;` for its values.
std::ostream& operator<<(printing::AnyStream stream, printing::AnyValue value);

}  // namespace synod

// Last in a struct: it prints as {name=value, …}. tests/tidy fails if the list omits a field.
#define SYNOD_PRINTED(...)                         \
  template <class Printer>                         \
  void print_fields(Printer& printer) const {      \
    printer.add_fields(#__VA_ARGS__, __VA_ARGS__); \
  }                                                \
  static_assert(true)
// The same, after the fields of a base.
#define SYNOD_PRINTED_AFTER(Base, ...)             \
  template <class Printer>                         \
  void print_fields(Printer& printer) const {      \
    Base::print_fields(printer);                   \
    printer.add_fields(#__VA_ARGS__, __VA_ARGS__); \
  }                                                \
  static_assert(true)

// In the namespace of a type: it prints as the text that `function` gives for it.
#define SYNOD_PRINTS_AS(Type, function)                                         \
  template <std::same_as<Type> Printed>                                         \
  void print_value(::synod::printing::Printer& printer, const Printed& value) { \
    printer.put(function(value));                                               \
  }                                                                             \
  static_assert(true)
// The same for an enumeration without a to_string().
#define SYNOD_PRINTS_NAMES(Enum) SYNOD_PRINTS_AS(Enum, ::synod::printing::enumerator)
// The same for a type with a member text().
#define SYNOD_PRINTS_TEXT(Type) SYNOD_PRINTS_AS(Type, ::synod::printing::own_text)
