// The entries of the component Window.
#pragma once

#include <cstdint>
#include <tuple>
#include <variant>

#include <synod/decorations/window.hpp>

namespace synod::window {

// From a leader. The bounds may have changed since it measured, and still apply.
struct Adapt {
  std::uint64_t rounds = 0;

  static auto fields(auto& m) { return std::tie(m.rounds); }
};

// Has no effect if the window was set before.
struct Initial {
  WindowBounds bounds;

  static auto fields(auto& m) { return std::tie(m.bounds); }
};

using Change = std::variant<WindowBounds, Adapt, Initial>;

}  // namespace synod::window
