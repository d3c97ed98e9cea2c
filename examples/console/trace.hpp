// Tells what happens: as lines on standard output, and as a space-time diagram.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <synod/message.hpp>
#include <synod/simulation/diagram.hpp>

#include "settings.hpp"
#include "wording.hpp"

namespace console {

using synod::simulation::Happening;

// Prints one line on standard output, and flushes it.
void print(const std::string& line);

// A message on its way from one server to another.
struct Flight {
  std::uint64_t number = 0;
  synod::NodeId from;
  synod::NodeId to;
  synod::Message message;
  bool has_arrived = false;
};

class Trace {
 public:
  Trace(const Settings& settings, const std::uint64_t& instance);

  void turn(bool on) { is_on_ = on; }
  [[nodiscard]] Wording& wording() { return wording_; }

  // These print a line if the trace is on.
  void handles(synod::NodeId server, const synod::Message& message, synod::NodeId from);
  void handles_command(synod::NodeId server, const std::string& request);
  void says(Happening happening, synod::NodeId server, const std::string& line);
  void chosen(const std::string& value, std::vector<synod::NodeId> acceptors);

  // These only add to the diagram.
  void draw(Happening happening, synod::NodeId server, std::string text);
  void draw(Happening happening, const Flight& flight);
  void draw(synod::NodeId server, const synod::Record& durable);

  // Throws CannotRun if it cannot write the file.
  void save_diagram() const;

 private:
  void add(synod::simulation::Moment moment);

  Wording wording_;
  bool is_on_;
  std::string html_file_;
  std::optional<synod::simulation::Diagram> diagram_;
  synod::Timestamp began_;
};

}  // namespace console
