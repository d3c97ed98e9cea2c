// check.cpp
#include <iostream>
#include <synod/simulation/check.hpp>
#include "counter.hpp"

int main() {
  const auto result = synod::simulation::check<Counter>({
      .seeds = 10,
      .entries = [](synod::Prng& prng) { return Add{std::int64_t(prng.below(100))}; },
      .invariant = [](const Counter& counter) { return counter.value >= 0; },
  });
  std::cout << result << "\n";
  return result ? 0 : 1;
}
