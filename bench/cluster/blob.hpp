// The entry of the benchmarks and the state that counts them.
#pragma once

#include <array>
#include <cstdint>
#include <cstring>
#include <span>
#include <vector>

#include <cereal/types/array.hpp>

#include <synod/state.hpp>

#include "cluster/process.hpp"

namespace synod::bench {

// What makes entries larger than a message. All entries of a process are written from it, and read
// into it.
inline std::vector<std::uint8_t> blob_filler;

// A message's bytes: what its client knows it by, and something beside it.
struct Blob {
  std::uint64_t high = 0;
  std::uint64_t low = 0;
  std::array<std::uint8_t, kMessageBytes - 16> rest = {};

  template <class Archive>
  void serialize(Archive& archive) {
    archive(high, low, rest);
    if (!blob_filler.empty()) archive(cereal::binary_data(blob_filler.data(), blob_filler.size()));
  }
};
static_assert(sizeof(Blob) == kMessageBytes);

struct BlobCount {
  using Entry = Blob;
  using Outcome = std::uint64_t;

  Outcome apply(const ApplyContext&, const Blob&) { return ++count; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(count);
  }

  std::uint64_t count = 0;
};

}  // namespace synod::bench
