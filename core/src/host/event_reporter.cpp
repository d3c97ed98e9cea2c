#include "host/event_reporter.hpp"

#include <chrono>
#include <string>
#include <variant>

namespace synod {
namespace {

bool is_for_a_person(const Event& event) {
  return std::holds_alternative<Warning>(event) || std::holds_alternative<Violation>(event) ||
         std::holds_alternative<Ejected>(event);
}

}  // namespace

void EventReporter::add(Observer observer) {
  if (observer) observers_.push_back(std::move(observer));
}

void EventReporter::report(const Event& event) {
  if (observers_.empty()) return print(event);
  const auto* const warning = std::get_if<Warning>(&event);
  if (warning == nullptr) return tell_observers(event);
  tell_observers(Warning{warning->text, std::chrono::system_clock::now()});
}

void EventReporter::print(const Event& event) const {
  if (!is_for_a_person(event)) return;
  LogRecord record = log_record(node_, event);
  record.source.insert(0, "synod: ");
  output_(std::move(record));
}

void EventReporter::tell_observers(const Event& event) {
  for (Observer& observer : observers_) {
    try {
      observer(event);
    } catch (...) {
      on_thrown_(std::current_exception());
    }
  }
}

}  // namespace synod
