// Where the table of origins keeps the Idempotency-Keys.
//
// A key is the number of an entry in a session that all nodes share, and that is called a shelf
// here. A hash of the key selects one of kBuckets buckets. A bucket has up to kShelvesMax shelves,
// whose nonces are fixed. New keys go to its newest shelf, so the older ones fall idle, and the
// cluster ends them by its own time. Sessions that follow the time of day would trust every clock.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <absl/functional/function_ref.h>

#include <synod/types.hpp>

namespace synod::http_detail {

inline constexpr std::uint32_t kBuckets = 32;
inline constexpr std::uint32_t kShelvesMax = 8;

// The same at every node and in every release.
struct KeyNumbers {
  std::uint32_t bucket = 0;
  std::uint64_t entry = 0;  // From the user and the key.
  // Also from the bytes of the entry. It is closed on the shelf before the entry is appended.
  std::uint64_t mark = 0;
  // From the user and the key. It is closed with a mark, so other entries see that there is one.
  std::uint64_t claim = 0;
};
[[nodiscard]] KeyNumbers numbers_of(std::string_view user, std::string_view key,
                                    std::span<const std::byte> entry);
[[nodiscard]] std::uint64_t nonce_of_shelf(std::uint32_t bucket, std::uint32_t slot);

// A session keeps the time-out with which it was opened, and the table does not tell it. So the
// first request on a shelf closes a label there: one number for each zero bit of its lifetime. If
// two labels race, the result is at most the shorter lifetime.
[[nodiscard]] std::vector<std::uint64_t> label_of(std::chrono::seconds lifetime);
// Empty if the shelf has no label yet.
[[nodiscard]] std::optional<std::chrono::seconds> lifetime_in_label(
    absl::FunctionRef<bool(std::uint64_t number)> is_closed);

// How many bytes this process has put on the newest shelf of each bucket. The table does not tell
// how full a session is, so each node keeps to its share. Any thread may use it.
class ShelfLoads {
 public:
  // The bytes of all users, and those of this one.
  [[nodiscard]] std::pair<std::size_t, std::size_t> of(const SessionId& shelf, std::uint32_t bucket,
                                                       const std::string& user) const;
  void add(const SessionId& shelf, std::uint32_t bucket, const std::string& user,
           std::size_t bytes);

 private:
  struct Load {
    RoundNum shelf;  // The round that opened it.
    std::size_t bytes = 0;
    std::map<std::string, std::size_t> by_user = {};
  };

  mutable std::mutex mutex_;
  std::map<std::pair<ClusterId, std::uint32_t>, Load> loads_;
};

}  // namespace synod::http_detail
