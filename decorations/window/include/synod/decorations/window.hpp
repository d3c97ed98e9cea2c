// File: decorations/window.hpp
//
// The number of rounds that may be under way at once, as replicated state:
//
//   struct Shop { synod::Window window; auto components() { return std::tie(window); } … };
//   co_await synod::async_set_window(node, 64, asio::use_awaitable);
//   co_await synod::async_set_window(node, synod::WindowBounds(16, 4096), asio::use_awaitable);
//
// A larger window applies at once. A smaller one shrinks by one for each applied round, so that a
// round that has begun keeps its acceptors. An adaptive window starts at its upper bound, and then
// stays at twice the peak of rounds under way or waiting, rounded up to a power of two.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <synod/component.hpp>
#include <synod/decoration.hpp>
#include <synod/node_link.hpp>

namespace synod {

// If the two differ, the leader adapts the window between them.
struct WindowBounds {
  static constexpr std::uint64_t kMax = 65'536;

  WindowBounds() = default;
  WindowBounds(std::uint64_t rounds) : min(rounds), max(rounds) {}  // NOLINT: meant to convert.
  WindowBounds(std::uint64_t least, std::uint64_t most) : min(least), max(most) {}

  std::uint64_t min = 0;
  std::uint64_t max = 0;

  [[nodiscard]] bool is_valid() const { return 1 <= min && min <= max && max <= kMax; }
  static auto fields(auto& m) { return std::tie(m.min, m.max); }
  SYNOD_PRINTED(min, max);
};

// The component. Until its first change, the state's concurrency() or the default applies.
class Window final : public Component {
 public:
  static constexpr ComponentTag kTag = 3;
  static constexpr std::string_view kName = "synod::Window";

  // Both are 0 before the first change.
  [[nodiscard]] const WindowBounds& bounds() const { return bounds_; }

  [[nodiscard]] ComponentTag tag() const override { return kTag; }
  [[nodiscard]] bool apply(RoundNum round, const Payload& payload) override;
  [[nodiscard]] Payload save() const override;
  [[nodiscard]] bool load(const Payload& saved) override;
  [[nodiscard]] std::optional<std::uint64_t> concurrency() const override;

  static auto fields(auto& m) { return std::tie(m.bounds_, m.rounds_); }

 private:
  WindowBounds bounds_;
  std::uint64_t rounds_ = 0;
};

// The decoration. It changes the Window on request, and adapts it while its node leads.
class WindowControl final : public Decoration {
 public:
  static constexpr std::string_view kName = "window";
  struct Options {
    // A leader sets these bounds if the cluster's window has never been set.
    std::optional<WindowBounds> initial = {};
    // While it proposes, the leader checks this often whether the window is too small.
    Duration interval = std::chrono::milliseconds(100);
    // The leader shrinks the window if a quarter of it was enough for this long.
    Duration shrink_after = std::chrono::seconds(5);
  };

  WindowControl() = default;
  explicit WindowControl(Options options) : options_(options) {}
  [[nodiscard]] const Options& options() const { return options_; }

  // On the node's executor only; other callers use async_set_window().
  void set(WindowBounds bounds, absl::AnyInvocable<void(absl::Status)> done);

  [[nodiscard]] std::string_view name() const override { return kName; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_start(DecorationContext& context) override { context_ = &context; }
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override { return adapt_at_; }
  void on_deadline(DecorationContext& context) override;
  [[nodiscard]] std::vector<std::string_view> commands() const override;
  void on_command(Command command) override;
  void on_shut_down(DecorationContext& /*context*/) override { context_ = nullptr; }

 private:
  void on_mandate();
  void append_as_leader(AppendRequest request);
  void on_proposal(RoundNum last);
  void show(Command command);

  Options options_;
  DecorationContext* context_ = nullptr;  // While the node runs.
  bool adapts_ = false;                   // The bounds differ.
  bool is_appending_ = false;
  RoundNum applied_;        // According to the events so far.
  std::uint64_t peak_ = 0;  // The most rounds that were needed at once since peak_since_.
  Timestamp peak_since_;
  Timestamp adapt_at_ = Timestamp::max();
};

// Sets the window of the whole cluster: void(absl::Status).
template <class AnyNode, class Token>
auto async_set_window(AnyNode& node, WindowBounds bounds, Token&& token) {
  const auto start = [bounds](const std::shared_ptr<NodeLink>& link, auto done,
                              const auto& /*cancellation*/) {
    link->call(&WindowControl::set, std::move(done), bounds);
  };
  return node.template async_call<absl::Status>(start, std::forward<Token>(token));
}

}  // namespace synod
