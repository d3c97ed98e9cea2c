// One of all the ways in which the links of a cluster can fail.
#pragma once

#include <bit>
#include <vector>

namespace synod::simulation {

// The bits of `graph` say which links work. Nodes count from 0.
class LinkGraph {
 public:
  LinkGraph(unsigned size, bool directed, unsigned graph) : hears_(size) {
    for (unsigned a = 0; a < size; ++a) {
      hears_[a] |= 1u << a;
      for (unsigned b = directed ? 0 : a + 1; b < size; ++b) {
        if (a == b) continue;
        hears_[b] |= (graph & 1) << a;
        if (!directed) hears_[a] |= (graph & 1) << b;
        graph >>= 1;
      }
    }
  }
  [[nodiscard]] unsigned size() const { return static_cast<unsigned>(hears_.size()); }
  [[nodiscard]] bool works(unsigned from, unsigned to) const {
    return (hears_[to] >> from & 1) != 0;
  }
  // The nodes with a path, both ways, to one that talks to a majority.
  [[nodiscard]] unsigned connected() const {
    unsigned nodes = 0;
    for (unsigned step = 0; step < size() * size(); ++step) {
      const unsigned near = neighbours(step % size());
      const bool has_majority = 2 * std::popcount(near) > static_cast<int>(size());
      if (has_majority || (near & nodes) != 0) nodes |= near;
    }
    return nodes;
  }

 private:
  [[nodiscard]] unsigned neighbours(unsigned node) const {
    unsigned near = 0;
    for (unsigned other = 0; other < size(); ++other) {
      if (works(node, other) && works(other, node)) near |= 1u << other;
    }
    return near;
  }

  std::vector<unsigned> hears_;
};

}  // namespace synod::simulation
