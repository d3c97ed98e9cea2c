// File: diagram.hpp
//
// Draws what happened as a space-time diagram: one HTML file that any browser opens without a
// network. A lane per node, time downwards, messages as arrows.
//
//   Diagram diagram({.title = "seed 7", .nodes = {NodeId(1), NodeId(2), NodeId(3)}});
//   options.timeline = [&](const Moment& moment) { diagram.add(moment); };
//   const Report report = simulate(options);
//   std::ofstream("run.html") << diagram.html();
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include <synod/simulation/timeline.hpp>

namespace synod::simulation {

struct DiagramOptions {
  std::string title;          // Of the page.
  std::string subtitle = {};  // For example, the command that plays the run again.
  // The lanes, from left to right. A node that is not listed gets its lane when it starts.
  std::vector<NodeId> nodes;
  // Returns a lane's label. Null: the node's id.
  std::function<std::string(NodeId)> name = nullptr;
  // The period to draw. Earlier moments only determine each node's initial condition.
  Timestamp from = Timestamp();
  Timestamp until = Timestamp::max();  // The end of the period to draw.
  // If there are more moments than this, only the last ones are drawn, and the page says so.
  std::size_t moments_max = 200'000;
};

// The options for one seed's diagram; `command` replays the seed.
[[nodiscard]] DiagramOptions diagram_of_seed(std::uint64_t seed, std::uint64_t nodes,
                                             std::string command);

class Diagram {
 public:
  explicit Diagram(DiagramOptions options) : options_(std::move(options)) {}

  // Add moments in chronological order. The diagram omits minor details.
  void add(const Moment& moment);
  // The whole page. No text of a moment can become markup.
  [[nodiscard]] std::string html() const;
  // Writes the page to `path`. Returns false on failure.
  [[nodiscard]] bool save(const std::string& path) const;

  // How many moments of the period the diagram omits because of moments_max.
  [[nodiscard]] std::uint64_t left_out() const { return left_out_; }

 private:
  void make_room(NodeId node);
  [[nodiscard]] std::string json() const;

  DiagramOptions options_;
  std::deque<Moment> moments_;
  // Earlier or omitted moments that determine the initial condition of nodes and network.
  std::vector<Moment> before_;
  std::uint64_t left_out_ = 0;
  Timestamp first_drawn_;
};

}  // namespace synod::simulation
