#include "host/event_reporter.hpp"

#include <chrono>
#include <ctime>
#include <string>
#include <variant>

namespace synod {
namespace {

std::string time_of_day() {
  const std::time_t now = std::time(nullptr);
  std::tm parts = {};
  char text[32];
  return {text, std::strftime(text, sizeof(text), "%FT%TZ", gmtime_r(&now, &parts))};
}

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
  const std::string line =
      time_of_day() + " synod: node " + to_string(node_) + ": " + describe(event) + "\n";
  std::fputs(line.c_str(), output_);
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
