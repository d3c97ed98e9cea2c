// File: old_component.hpp
//
// Components as release 0.1 had them: plain classes, without a base. Not for applications.
#pragma once

#include <concepts>
#include <memory>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include <synod/detail/component_set.hpp>
#include <synod/state.hpp>

namespace synod::compat {

template <class C>
concept OldComponent = !std::derived_from<C, Component> &&
                       requires(C & component, const ApplyContext& context,
                                std::span<const std::byte> payload, ByteReader& in) {
  { component.apply(context, payload) } -> std::same_as<ApplyResult>;
  { component.load(in) } -> std::same_as<bool>;
};

template <class Tied>
inline constexpr bool kTiesOldComponents = false;
template <OldComponent First, OldComponent... Rest>
inline constexpr bool kTiesOldComponents<std::tuple<First&, Rest&...>> = true;

template <class S>
concept HasOldComponents = kTiesOldComponents<decltype(std::declval<S&>().components())>;

template <class C>
class ComponentAdapter final : public Component {
  static_assert(C::kTag != 0 && C::kTag != kUpgradeTag,
                "synod::State: the tags 0 and 255 are taken: give the component another kTag");

 public:
  explicit ComponentAdapter(C& component) : component_(component) {}

  [[nodiscard]] ComponentTag tag() const override { return C::kTag; }
  [[nodiscard]] bool apply(RoundNum round, const Payload& payload) override {
    return !component_.apply(ApplyContext{round, {}}, payload.bytes()).ejected;
  }
  [[nodiscard]] Payload save() const override {
    Bytes bytes;
    ByteWriter out(bytes);
    component_.save(out);
    return Payload::of(std::move(bytes));
  }
  [[nodiscard]] bool load(const Payload& saved) override {
    ByteReader in(saved.bytes());
    return component_.load(in) && in.done();
  }

 private:
  C& component_;
};

template <class... Cs>
[[nodiscard]] ComponentSet adapted(std::tuple<Cs&...> components) {
  static_assert(((ComponentSet::count_of<Cs...>(Cs::kTag) == 1) && ...),
                "synod::State: each component needs a unique kTag other than 0");
  return std::apply(
      [](Cs&... each) {
        return ComponentSet::owning({std::make_shared<ComponentAdapter<Cs>>(each)...});
      },
      components);
}

}  // namespace synod::compat
