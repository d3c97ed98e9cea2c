// File: entry_buffer.hpp
//
// Where an append encodes its entry. Not for applications.
#pragma once

#include <cstddef>

#include <synod/bytes.hpp>

namespace synod {

// Each thread keeps one buffer. The functions of an entry may append, so these objects may nest.
class EntryBuffer {
 public:
  EntryBuffer();
  ~EntryBuffer();
  EntryBuffer(const EntryBuffer&) = delete;
  EntryBuffer& operator=(const EntryBuffer&) = delete;

  // It holds an earlier entry at first.
  [[nodiscard]] Bytes& bytes() { return *bytes_; }
  // Of the first `size` bytes. Call it once. Any thread may free the result.
  [[nodiscard]] Payload take_payload(std::size_t size);

 private:
  Bytes* bytes_;
};

}  // namespace synod
