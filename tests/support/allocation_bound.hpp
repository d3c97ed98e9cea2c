// For fuzz targets: limits the memory that a parser takes for its input.
#pragma once

#include <sanitizer/allocator_interface.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>

namespace synod::testing {

// A target that needs more must say why.
struct Allowance {
  std::size_t factor = 16;      // For each byte of input.
  std::size_t constant = 1024;  // For the text of an error, and for objects of a fixed size.
};

// Watches the most heap memory that this thread adds at any moment of the object's life. The
// destructor aborts if that exceeds the allowance. Only one may live at a time.
class AllocationBound {
 public:
  explicit AllocationBound(std::size_t input_bytes, Allowance allowance = {})
      : input_bytes_(std::max<std::size_t>(input_bytes, 1)), allowance_(allowance) {
    static const bool is_installed =
        __sanitizer_install_malloc_and_free_hooks(on_allocated, on_freed) != 0 &&
        std::atexit([] { std::fprintf(stderr, "highest factor: %zu\n", highest_factor_); }) == 0;
    if (!is_installed) std::abort();
    held_ = peak_ = 0;
  }
  AllocationBound(const AllocationBound&) = delete;
  AllocationBound& operator=(const AllocationBound&) = delete;

  ~AllocationBound() {
    const auto peak = static_cast<std::size_t>(peak_);
    const std::size_t growing = peak - std::min(peak, allowance_.constant);
    const std::size_t factor = (growing + input_bytes_ - 1) / input_bytes_;
    highest_factor_ = std::max(highest_factor_, factor);
    if (factor > allowance_.factor) {
      std::fprintf(stderr, "%zu bytes of input took %zu bytes: more than %zu for each, plus %zu\n",
                   input_bytes_, peak, allowance_.factor, allowance_.constant);
      std::abort();
    }
    steps_reached_[factor * (kSteps - 1) / allowance_.factor] = 1;
  }

 private:
  // The hooks also run inside the fuzzer, so they must not count as coverage.
  [[clang::no_sanitize("coverage")]] static void on_allocated(const volatile void* /*block*/,
                                                              std::size_t size) {
    held_ += static_cast<std::int64_t>(size);
    if (held_ > peak_) peak_ = held_;
  }
  [[clang::no_sanitize("coverage")]] static void on_freed(const volatile void* block) {
    held_ -= static_cast<std::int64_t>(__sanitizer_get_allocated_size(block));
  }

  static constexpr std::size_t kSteps = 64;
  // The fuzzer keeps each input that reaches a new step, and so climbs towards the bound.
  [[gnu::used, gnu::section("__libfuzzer_extra_counters"),
    gnu::aligned(64)]] static inline std::uint8_t steps_reached_[kSteps];
  static inline thread_local std::int64_t held_ = 0;
  static inline thread_local std::int64_t peak_ = 0;
  static inline std::size_t highest_factor_ = 0;

  std::size_t input_bytes_;
  Allowance allowance_;
};

}  // namespace synod::testing
