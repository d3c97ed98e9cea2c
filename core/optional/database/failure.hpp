// File: failure.hpp
//
// The libraries for databases report errors to a state's code by exceptions, so they use them
// inside too. The members of Database turn them into a status.
#pragma once

#include <new>
#include <stdexcept>
#include <string>
#include <utility>

#include <absl/status/status.h>

#include <synod/database.hpp>

namespace synod::database {

class Failure : public std::runtime_error {
 public:
  explicit Failure(absl::Status status)
      : std::runtime_error(std::string(status.message())), status_(std::move(status)) {}
  [[nodiscard]] const absl::Status& status() const { return status_; }

 private:
  absl::Status status_;
};

inline void require(const absl::Status& status) {
  if (!status.ok()) throw Failure(status);
}

[[noreturn]] inline void refuse_call(const std::string& reason) {
  throw Failure(absl::FailedPreconditionError(reason));
}

[[noreturn]] inline void refuse_piece(const std::string& reason) {
  throw Failure(absl::DataLossError("the snapshot is malformed: " + reason));
}

// Requires: an exception is being handled.
inline absl::Status current_failure() {
  try {
    throw;
  } catch (const Failure& failure) {
    return failure.status();
  } catch (const std::bad_alloc&) {
    return absl::ResourceExhaustedError("out of memory");
  } catch (const std::exception& error) {
    return absl::InternalError(error.what());
  }
}

// For an error after which the transaction must not be repeated, whatever its cause.
inline absl::Status as_lasting(const absl::Status& status) {
  return absl::InternalError(status.message());
}

}  // namespace synod::database
