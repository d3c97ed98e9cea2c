// Bytes that wait to be parsed or sent.
#pragma once

#include <string>

#include "store/resp/text.hpp"

namespace store {

class ByteQueue {
 public:
  [[nodiscard]] Text front() const { return Text(bytes_).substr(taken_); }
  [[nodiscard]] std::size_t size() const { return bytes_.size() - taken_; }
  [[nodiscard]] std::size_t held() const { return bytes_.size(); }
  // Only append to it.
  [[nodiscard]] std::string& back() { return bytes_; }

  void take(std::size_t count) {
    taken_ += count;
    if (taken_ < size()) return;
    bytes_.erase(0, taken_);
    taken_ = 0;
    if (bytes_.capacity() > kIdleBytesMax + 4 * size()) bytes_.shrink_to_fit();
  }

 private:
  static constexpr std::size_t kIdleBytesMax = 16u << 10;

  std::string bytes_;
  std::size_t taken_ = 0;
};

}  // namespace store
