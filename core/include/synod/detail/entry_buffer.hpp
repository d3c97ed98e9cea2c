// File: entry_buffer.hpp
//
// Where an append encodes its entry. Not for applications.
#pragma once

#include <synod/bytes.hpp>

namespace synod {

// Each thread keeps one buffer, and some memory of the small payloads that it has freed. So a busy
// node hardly calls the allocator. The functions of an entry may append, so these objects may nest.
class EntryBuffer {
 public:
  EntryBuffer();
  ~EntryBuffer();
  EntryBuffer(const EntryBuffer&) = delete;
  EntryBuffer& operator=(const EntryBuffer&) = delete;

  // Empty at first.
  [[nodiscard]] Bytes& bytes() { return *bytes_; }
  // Call it once. Any thread may free the result.
  [[nodiscard]] Payload take_payload();

 private:
  Bytes* bytes_;
};

}  // namespace synod
