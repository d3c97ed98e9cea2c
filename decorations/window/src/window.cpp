#include <synod/decorations/window.hpp>

#include <algorithm>

#include <synod/fields.hpp>

#include "window_entry.hpp"

namespace synod {

bool Window::apply(RoundNum /*round*/, const Payload& payload) {
  window::Change change;
  if (!from_bytes(payload.bytes(), change)) return false;
  if (const auto* const initial = std::get_if<window::Initial>(&change)) {
    if (rounds_ != 0) return true;
    change = WindowBounds(initial->bounds);
  }
  if (const auto* const bounds = std::get_if<WindowBounds>(&change)) {
    if (!bounds->is_valid()) return false;
    bounds_ = *bounds;
    rounds_ = bounds->max;
  } else {
    rounds_ = std::clamp(std::get<window::Adapt>(change).rounds, bounds_.min, bounds_.max);
  }
  return true;
}

Payload Window::save() const { return rounds_ == 0 ? Payload() : to_payload(*this); }

bool Window::load(const Payload& saved) {
  return from_bytes(saved.bytes(), *this) && bounds_.is_valid() && bounds_.min <= rounds_ &&
         rounds_ <= bounds_.max;
}

std::optional<std::uint64_t> Window::concurrency() const {
  return rounds_ == 0 ? std::nullopt : std::optional(rounds_);
}

}  // namespace synod
