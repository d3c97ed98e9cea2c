// File: host/event_reporter.hpp
//
// Tells the program about a node's events.
#pragma once

#include <exception>
#include <utility>
#include <vector>

#include <absl/functional/any_invocable.h>

#include <synod/event.hpp>
#include <synod/log.hpp>
#include <synod/types.hpp>

namespace synod {

// Gives each event to all observers. While there is none, it logs the events that a person must
// not miss: warnings, violations and ejections. It runs on the node's strand.
class EventReporter {
 public:
  using Observer = absl::AnyInvocable<void(const Event&)>;
  using OnThrown = absl::AnyInvocable<void(std::exception_ptr)>;
  using Output = absl::AnyInvocable<void(LogRecord) const>;

  // `on_thrown` gets what an observer throws. The other observers still get the event.
  EventReporter(NodeId node, OnThrown on_thrown, Output output = write_log)
      : node_(node), on_thrown_(std::move(on_thrown)), output_(std::move(output)) {}

  // Ignores a null observer.
  void add(Observer observer);
  void clear() { observers_.clear(); }
  [[nodiscard]] bool has_observers() const { return !observers_.empty(); }

  // A warning gets the time of day here, because the layers below read no clock.
  void report(const Event& event);

 private:
  void print(const Event& event) const;
  void tell_observers(const Event& event);

  NodeId node_;
  OnThrown on_thrown_;
  Output output_;
  std::vector<Observer> observers_;
};

}  // namespace synod
