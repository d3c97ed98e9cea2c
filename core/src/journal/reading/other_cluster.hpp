// The kind of error with which a journal refuses the files of a cluster with another name.
#pragma once

#include <string>

#include <absl/status/status.h>
#include <absl/strings/cord.h>

namespace synod::journal_format {

inline constexpr const char* kOtherClusterPayload = "synod/other-cluster";

[[nodiscard]] inline absl::Status other_cluster_error(const std::string& text) {
  absl::Status status = absl::FailedPreconditionError(text);
  status.SetPayload(kOtherClusterPayload, absl::Cord());
  return status;
}

[[nodiscard]] inline bool is_other_cluster_error(const absl::Status& status) {
  return status.GetPayload(kOtherClusterPayload).has_value();
}

}  // namespace synod::journal_format
