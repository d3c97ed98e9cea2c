// File: component.hpp
//
// The replicated part of a decoration, such as synod::Leases. A state holds it as a member, and
// lists it in components(). docs/how-to/decoration.md says when you need one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <tuple>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/cluster.hpp>
#include <synod/entry.hpp>
#include <synod/types.hpp>

namespace synod {

// A time-out in replicated time. It never ends before `timeout` has passed since the last use, by
// the clocks of a majority. While the cluster works, it ends at most 50% later, and a second
// more if the state uses the time too.
struct Countdown {
  Duration timeout = Duration::zero();
  RoundNum used = {};
  Duration silent = Duration::zero();  // The steps that began after round `used`.

  void use(RoundNum round) {
    used = round;
    silent = Duration::zero();
  }
  void pass(const TimeStep& step);
  [[nodiscard]] bool has_ended() const { return silent >= timeout; }

  friend bool operator==(const Countdown&, const Countdown&) = default;
  static auto fields(auto& m) { return std::tie(m.timeout, m.used, m.silent); }
  SYNOD_PRINTED(timeout, used, silent);
};

class Component;
// Not for applications. It is null unless a ComponentCensus of this thread collects here.
inline constinit thread_local std::vector<const Component*>* t_component_census = nullptr;

// Must be deterministic, like the state that holds it. A derived class has a constant `kTag`, which
// tag() returns. Synod's own components use tags below 256.
class Component {
 public:
  Component() {
    if (t_component_census != nullptr) t_component_census->push_back(this);
  }
  virtual ~Component() = default;

  [[nodiscard]] virtual ComponentTag tag() const = 0;
  // Applies an entry with this tag. False: the bytes do not decode, and the node drops its state.
  [[nodiscard]] virtual bool apply(RoundNum round, const Payload& payload) = 0;
  // Empty while the component is as it was constructed. Snapshots and digests then leave it out, so
  // a release that adds a component works beside one that lacks it, until the first use.
  [[nodiscard]] virtual Payload save() const = 0;
  // Called on a new object, with the result of save(). False: the bytes do not decode.
  [[nodiscard]] virtual bool load(const Payload& saved) = 0;

  // A result takes the place of the state's own cluster() or concurrency().
  [[nodiscard]] virtual std::shared_ptr<const Cluster> cluster() const { return nullptr; }
  [[nodiscard]] virtual bool may_change_members() const { return false; }
  [[nodiscard]] virtual std::optional<std::uint64_t> concurrency() const { return std::nullopt; }

  // The shortest time-out of its running countdowns; max() if there is none. The leader appends
  // steps of time only while a countdown runs. The node asks in every turn.
  [[nodiscard]] virtual Duration shortest_timeout() const { return Duration::max(); }
  // A step of replicated time took effect in `round`.
  virtual void pass(RoundNum /*round*/, const TimeStep& /*step*/) {}

  friend bool operator==(const Component& a, const Component& b) { return a.save() == b.save(); }
};

}  // namespace synod
