// File: register_model.hpp
//
// The model that most histories are checked against: a number for each key, 0 at first. Clients
// write it, read it, and replace it if it has the value that they expect.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <synod/simulation/linearizability.hpp>

namespace synod::simulation {

struct RegisterModel {
  using State = std::uint64_t;
  struct Input {
    enum class Kind : std::uint8_t { kRead, kWrite, kReplace };
    std::uint64_t key = 0;
    Kind kind = Kind::kRead;
    std::uint64_t value = 0;     // Written.
    std::uint64_t expected = 0;  // A kReplace writes only if it finds this value.
    SYNOD_PRINTED(key, kind, value, expected);
  };
  // A read returns the value. A replacement returns 1 on success, else 0. Unused for a write.
  using Output = std::uint64_t;

  [[nodiscard]] static State initial() { return 0; }
  [[nodiscard]] static std::uint64_t key(const Input& input) { return input.key; }
  [[nodiscard]] static std::optional<State> step(State state, const Input& input,
                                                 const std::optional<Output>& output);
};

using RegisterOperation = OperationOf<RegisterModel>;
using RegisterHistory = HistoryOf<RegisterModel>;

[[nodiscard]] inline RegisterModel::Input read_of(std::uint64_t key) { return {.key = key}; }
[[nodiscard]] inline RegisterModel::Input write_of(std::uint64_t key, std::uint64_t value) {
  return {.key = key, .kind = RegisterModel::Input::Kind::kWrite, .value = value};
}
[[nodiscard]] inline RegisterModel::Input replace_of(std::uint64_t key, std::uint64_t expected,
                                                     std::uint64_t value) {
  return {key, RegisterModel::Input::Kind::kReplace, value, expected};
}

// For histories in which all writes of a key write different values, and none writes 0. A write
// that never returned gets the return of the first read that saw it, or is removed if no read did.
// This changes no verdict, and leaves the search only replacements that are indeterminate.
[[nodiscard]] RegisterHistory bound_by_reads(const RegisterHistory& history);

// "client 2 reads k3: 17 [4, 9]".
[[nodiscard]] std::string to_string(const RegisterOperation& operation);
// Describes the verdict and the relevant operations, on several lines.
[[nodiscard]] std::string describe(const LinearizabilityResult& result,
                                   const RegisterHistory& history);

using synod::operator<<;
SYNOD_PRINTS_NAMES(RegisterModel::Input::Kind);

}  // namespace synod::simulation
