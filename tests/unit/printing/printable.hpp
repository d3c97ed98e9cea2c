// What every value type of the API must do.
#pragma once

#include <sstream>
#include <string>
#include <type_traits>
#include <typeinfo>

#include <gtest/gtest.h>

namespace synod::test {

template <class T>
std::string streamed(const T& value) {
  std::ostringstream out;
  out << value;
  return out.str();
}

template <class T>
void expect_printed(const T& value) {
  SCOPED_TRACE(typeid(T).name());
  const std::string text = streamed(value);
  EXPECT_NE(text, "");
  EXPECT_EQ(text.find("has no operator"), std::string::npos) << text;
  // GoogleTest prints a container by itself, and each element through <<.
  EXPECT_EQ(::testing::PrintToString(value).find("-byte object"), std::string::npos);
}

}  // namespace synod::test

// Outside namespace synod, so it finds the operator only as a program does.
template <class T>
concept PrintsAnywhere = requires(std::ostream& out, const T& value) { out << value; };

// Prints a default value of each type that has one.
template <class... Types>
void expect_printable() {
  const auto expect = []<class T>(std::type_identity<T>) {
    static_assert(PrintsAnywhere<T>);
    if constexpr (std::is_default_constructible_v<T>) synod::test::expect_printed(T());
  };
  (expect(std::type_identity<Types>()), ...);
}
