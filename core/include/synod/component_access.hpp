// File: component_access.hpp
//
// How a decoration reads its component and appends to it. decorations/window is an example.
#pragma once

#include <string>
#include <utility>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/decoration.hpp>
#include <synod/fields.hpp>

namespace synod {

// Calls `then(absl::StatusOr<const C*>)` once the component contains everything that was
// acknowledged before this call. C::kName is the name of its class. `context` is null unless the
// node runs; `then` is then called at once.
template <class C, class Then>
void read_component(DecorationContext* context, Then then) {
  using Result = absl::StatusOr<const C*>;
  if (context == nullptr) return then(Result(absl::UnavailableError("the node is not running")));
  ReadRequest request;
  request.done = [context, then = std::move(then)](const absl::Status& ready) mutable {
    if (!ready.ok()) return then(Result(ready));
    if (const C* const component = context->component<C>()) return then(Result(component));
    if (context->replica().standing == Standing::kNoState) {
      return then(Result(absl::UnavailableError("the node has no state: ask another node")));
    }
    then(Result(absl::FailedPreconditionError("the state lacks a member of the type " +
                                              std::string(C::kName) +
                                              ": add one, and list it in components()")));
  };
  context->read(std::move(request));
}

// An append of `content` for the component C. Requires: read_component() has found the component.
// A node drops a state that lacks it.
template <class C, class Content>
[[nodiscard]] AppendRequest append_to(const Content& content) {
  AppendRequest request;
  request.entry.kind = EntryKind::kComponent;
  request.entry.tag = C::kTag;
  request.entry.payload = to_payload(content);
  return request;
}

// Whether the event may come with a change of the component C, apart from steps of time.
template <class C>
[[nodiscard]] bool may_change(const Event& event) {
  if (const auto* const applied = std::get_if<Applied>(&event)) {
    const Entry& entry = applied->placed.entry;
    return entry.kind == EntryKind::kComponent && entry.tag == C::kTag;
  }
  return std::holds_alternative<Started>(event) || std::holds_alternative<Installed>(event);
}

}  // namespace synod
