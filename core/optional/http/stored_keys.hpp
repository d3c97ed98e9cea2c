// The Idempotency-Keys that release 0.4 has stored (docs/formats/snapshot.md).
#pragma once

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/http/detail/http_codec.hpp>

namespace synod::http_detail {

// An append with a key, as a request has brought it.
struct KeyedOrder {
  std::unique_ptr<UntypedService> service;
  Payload entry;
  Payload body;
  AppendOptions options;  // With a key and a caller.
  absl::AnyInvocable<void(absl::StatusOr<Payload>)> done;
};

// Answers from the stored key, if an entry has taken effect with it. Otherwise appends the entry.
// Stored keys are only read, so their sessions end at their time-outs.
void append_unless_stored(KeyedOrder order);

}  // namespace synod::http_detail
