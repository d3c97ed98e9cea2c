// The bytes between OpenSSL and a connection, in one direction.
#pragma once

#include <cstddef>
#include <span>

#include <openssl/bio.h>

#include <synod/bytes.hpp>

namespace synod::tls_detail {

// OpenSSL's own memory BIO zeroes its room before each write, and gives bytes up only as a copy.
class ByteQueue {
 public:
  // A BIO that reads and writes this queue, which must outlive it. Null without memory.
  [[nodiscard]] BIO* make_bio();

  void push(std::span<const std::byte> bytes);
  // Returns how many bytes it has moved into `room`.
  [[nodiscard]] std::size_t pop(std::span<std::byte> room);
  // Moves all bytes to the end of `out`. If that is empty, the two only swap their buffers.
  void pop_all(Bytes& out);
  [[nodiscard]] std::size_t size() const { return bytes_.size() - popped_; }

 private:
  void drop_popped();

  Bytes bytes_;
  std::size_t popped_ = 0;  // So many at the front have left.
};

}  // namespace synod::tls_detail
