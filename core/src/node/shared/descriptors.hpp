// File: node/shared/descriptors.hpp
//
// A storage reports a lack of file descriptors with the same code as a lack of space, because both
// may pass. This tells them apart, so that a message gives the right remedy.
#pragma once

#include <string>

#include <absl/status/status.h>
#include <absl/strings/cord.h>

namespace synod {

inline constexpr const char* kLacksDescriptors = "synod/lacks-descriptors";

// The error for a lack of descriptors: `text`, and the remedy.
[[nodiscard]] inline absl::Status lack_of_descriptors(const std::string& text) {
  absl::Status status =
      absl::ResourceExhaustedError(text + ". Raise the limit on open files (ulimit -n)");
  status.SetPayload(kLacksDescriptors, absl::Cord());
  return status;
}

[[nodiscard]] inline bool lacks_descriptors(const absl::Status& status) {
  return status.GetPayload(kLacksDescriptors).has_value();
}

}  // namespace synod
