// What ThreadSanitizer reports without cause.

// Threads may share an absl::Status: it counts its references. Debian's Abseil is compiled without
// ThreadSanitizer, which therefore does not see that the last reference frees the payloads after
// the others read them. After a tail call, the stack shows only the inline caller.
extern "C" const char* __tsan_default_suppressions() {
  return "race:libabsl_status\nrace:absl::*::Status::Unref\n";
}
