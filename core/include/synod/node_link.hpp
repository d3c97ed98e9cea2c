// File: node_link.hpp
//
// Reaches the decorations of a node from any thread. The asynchronous calls of a decoration, such
// as async_take_lease(), are built on it: see Node::async_call().
#pragma once

#include <memory>
#include <span>
#include <string>
#include <utility>

#include <absl/functional/any_invocable.h>
#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/decoration.hpp>
#include <synod/types.hpp>

namespace synod {

// May outlive its node.
class NodeLink {
 public:
  using Decorations = std::span<Decoration* const>;

  virtual ~NodeLink() = default;
  // The node's clock at this moment.
  [[nodiscard]] virtual Timestamp now() const = 0;
  // Calls `work` once, on the node's thread; a turn follows. If the node does not run, `work` gets
  // the reason, perhaps inside this call.
  virtual void run(absl::AnyInvocable<void(absl::StatusOr<Decorations>)> work) = 0;

  // Calls `(decoration.*method)(arguments..., done)` there. If the node does not run, or has no
  // such decoration, it calls `done` with the reason. D::kName is the decoration's name.
  template <class D, class... Parameters, class Done, class... Arguments>
  void call(void (D::*method)(Parameters...), Done done, Arguments... arguments) {
    run([method, done = std::move(done), arguments...](absl::StatusOr<Decorations> all) mutable {
      const absl::StatusOr<D*> found = all.ok() ? find<D>(*all) : absl::StatusOr<D*>(all.status());
      if (!found.ok()) return done(found.status());
      ((*found)->*method)(std::move(arguments)..., std::move(done));
    });
  }

 private:
  template <class D>
  static absl::StatusOr<D*> find(Decorations all) {
    for (Decoration* each : all) {
      if (auto* const found = dynamic_cast<D*>(each)) return found;
    }
    return absl::FailedPreconditionError(
        "the node lacks the decoration " + std::string(D::kName) +
        ": add it before the start, for instance with decorate_recommended()");
  }
};

}  // namespace synod
