#include <synod/status.hpp>

#include <absl/strings/cord.h>

#include <string>
#include <utility>

#include <synod/cancellation.hpp>
#include <synod/fields.hpp>

namespace synod {
namespace {

constexpr const char* kPayloadName = "synod/append_error";
// Older clients cannot decode a new kind of error, but they can decode an id that no query has.
const EntryId kNotReadyId{.origin = {}, .number = 1};

absl::StatusCode code_of(AppendErrorKind kind) {
  switch (kind) {
    case AppendErrorKind::kLost:
    case AppendErrorKind::kRoundTaken:
    case AppendErrorKind::kClosed:
      return absl::StatusCode::kAborted;
    case AppendErrorKind::kNoQuorum:
    case AppendErrorKind::kPassive:
    case AppendErrorKind::kOverloaded:
    case AppendErrorKind::kStorage:
      return absl::StatusCode::kUnavailable;
    case AppendErrorKind::kRangeFull:
      return absl::StatusCode::kOutOfRange;
    case AppendErrorKind::kNoState:
    case AppendErrorKind::kWrongNode:
    case AppendErrorKind::kDecoration:
    case AppendErrorKind::kSessionEnded:
    case AppendErrorKind::kReleased:
    case AppendErrorKind::kKeyOutOfDate:
      return absl::StatusCode::kFailedPrecondition;
    case AppendErrorKind::kUnacceptable:
      return absl::StatusCode::kPermissionDenied;
    case AppendErrorKind::kShutDown:
      return absl::StatusCode::kCancelled;
    case AppendErrorKind::kDeadline:
      return absl::StatusCode::kDeadlineExceeded;
    case AppendErrorKind::kInvalid:
    case AppendErrorKind::kTooLarge:
    case AppendErrorKind::kReused:
      return absl::StatusCode::kInvalidArgument;
    case AppendErrorKind::kAlreadyApplied:
      return absl::StatusCode::kAlreadyExists;
  }
  return absl::StatusCode::kUnknown;
}

std::string_view effect_of(Fate fate) {
  switch (fate) {
    case Fate::kDidNotHappen:
      return "the request had no effect";
    case Fate::kHappened:
      return "the request took effect, but its result is not available";
    case Fate::kUnknown:
      return "the request may have taken effect, or may still do so";
  }
  return "the request failed";
}

std::string encoded(const AppendError& error) {
  Bytes bytes;
  ByteWriter out(bytes);
  encode(error, out);
  return std::string(reinterpret_cast<const char*>(bytes.data()), bytes.size());
}

}  // namespace

absl::Status to_status(const AppendError& error) {
  absl::Status status(code_of(error.kind),
                      std::string(effect_of(error.fate)) + ": " + reason_of(error));
  status.SetPayload(kPayloadName, absl::Cord(encoded(error)));
  return status;
}

absl::Status cancelled_status(Fate fate, const EntryId& id) {
  const AppendError error{.id = id,
                          .kind = AppendErrorKind::kDeadline,
                          .fate = fate,
                          .detail = "the caller cancelled it"};
  absl::Status status = absl::CancelledError(std::string(effect_of(fate)) + ": " + error.detail);
  status.SetPayload(kPayloadName, absl::Cord(encoded(error)));
  return status;
}

absl::Status not_ready_status() {
  return to_status({.id = kNotReadyId,
                    .kind = AppendErrorKind::kDeadline,
                    .fate = Fate::kDidNotHappen,
                    .detail = "the state is not ready for the query"});
}

bool is_not_ready(const AppendError& error) {
  return error.kind == AppendErrorKind::kDeadline && error.id == kNotReadyId;
}

std::optional<AppendError> append_error(const absl::Status& status) {
  const auto payload = status.GetPayload(kPayloadName);
  if (!payload.has_value()) {
    return std::nullopt;
  }
  const std::string bytes(*payload);
  ByteReader in(std::as_bytes(std::span(bytes)));
  AppendError error;
  FieldReader(in, PayloadSource::of_copies(), {.text_bytes = bytes.size()}).get(error);
  return in.done() ? std::optional(std::move(error)) : std::nullopt;
}

}  // namespace synod
