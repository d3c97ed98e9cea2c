// File: silence.hpp
//
// An empty value, which takes no bytes: a vote without a reason, or what stands for `void` where a
// value is needed.
#pragma once

#include <concepts>

#include <synod/detail/printing.hpp>

namespace synod {

struct Silence {
  // Writes and reads nothing.
  template <class Archive>
  void serialize(Archive& /*archive*/) {}
  friend bool operator==(const Silence&, const Silence&) = default;
};

// Not for applications: it lets a Silence print.
template <std::same_as<Silence> Printed>
void print_value(printing::Printer& printer, const Printed& /*value*/) {
  printer.put("none");
}

}  // namespace synod
