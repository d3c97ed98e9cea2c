// File: probe.hpp
//
// Lets a simulation observe and influence a node from inside. There are two kinds of site. Both are
// always compiled in, and do nothing unless this thread has a Probes:
//
//   SYNOD_MARK("journal.torn-tail-cut");             a rare path was reached
//   if (SYNOD_BUGGIFY("proposer.batch-of-one")) …    be legal, but unlikely: early, small, twice
//
// synod/detail/probe_names.hpp lists the names of all sites, so a simulation also knows those that
// it did not reach. A site with another name does not compile, and tests/tidy fails if a name has
// no site, or two.
//
// An idle site costs one load of a thread-local pointer and one branch. Still, do not put one in
// code that runs for every entry.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>

#include <synod/detail/printing.hpp>
#include <synod/detail/probe_names.hpp>

namespace synod {

inline constexpr std::size_t kMarkCount = std::size(kMarkNames);
inline constexpr std::size_t kBuggifyCount = std::size(kBuggifyNames);

// Which sites were reached, and how often each.
struct ProbeCounts {
  std::array<std::uint64_t, kMarkCount> marks = {};
  std::array<std::uint64_t, kBuggifyCount> fired = {};

  void add(const ProbeCounts& other);
  [[nodiscard]] std::size_t marks_reached() const;
  [[nodiscard]] std::size_t sites_fired() const;
  // For a person: "51 of 70 marks, 12 of 24 buggify sites".
  [[nodiscard]] std::string text() const;
  // The names of the unreached sites, one to a line, indented by two.
  [[nodiscard]] std::string unreached() const;
};

// Counts the sites that a run reaches, and decides whether each SYNOD_BUGGIFY fires. The seed and
// the site's name determine whether a site is active (one in four). Together with its call count,
// they determine whether it fires (one call in four). Sites do not affect each other.
class Probes {
 public:
  // With `buggify` false no site fires.
  explicit Probes(std::uint64_t seed, bool buggify = true);

  void reach(std::size_t mark) { ++counts_.marks[mark]; }
  [[nodiscard]] bool fires(std::size_t site);
  [[nodiscard]] bool is_active(std::size_t site) const { return active_[site]; }
  [[nodiscard]] const ProbeCounts& counts() const { return counts_; }

 private:
  std::array<std::uint64_t, kBuggifyCount> streams_ = {};  // The seed of each site.
  std::array<bool, kBuggifyCount> active_ = {};
  std::array<std::uint64_t, kBuggifyCount> asked_ = {};
  ProbeCounts counts_;
};

// Installs `probes` on this thread for the lifetime of this object.
class ProbeScope {
 public:
  explicit ProbeScope(Probes& probes);
  ~ProbeScope();
  ProbeScope(const ProbeScope&) = delete;
  ProbeScope& operator=(const ProbeScope&) = delete;

 private:
  Probes* before_;
};

namespace probe_internal {

extern constinit thread_local Probes* current;

// Not constant on purpose: calling it ends the compilation.
inline void this_name_is_not_in_the_list() {}

template <std::size_t N>
consteval std::size_t place_of(std::string_view name, const std::string_view (&names)[N]) {
  for (std::size_t i = 0; i < N; ++i) {
    if (names[i] == name) return i;
  }
  this_name_is_not_in_the_list();
  return N;
}
consteval std::size_t mark(std::string_view name) { return place_of(name, kMarkNames); }
consteval std::size_t buggify(std::string_view name) { return place_of(name, kBuggifyNames); }

inline void reach(std::size_t mark) {
  if (current != nullptr) [[unlikely]]
    current->reach(mark);
}
[[nodiscard]] inline bool fires(std::size_t site) {
  return current != nullptr && current->fires(site);
}

}  // namespace probe_internal
SYNOD_PRINTS_TEXT(ProbeCounts);

}  // namespace synod

#define SYNOD_MARK(name) ::synod::probe_internal::reach(::synod::probe_internal::mark(name))
#define SYNOD_BUGGIFY(name) ::synod::probe_internal::fires(::synod::probe_internal::buggify(name))
