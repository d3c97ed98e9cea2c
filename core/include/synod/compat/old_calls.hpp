// File: old_calls.hpp
//
// What the deprecated calls of Node need. Not for applications.
#pragma once

#include <concepts>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>

#include <asio/any_io_executor.hpp>
#include <asio/execution_context.hpp>

#include <synod/compat/old_append.hpp>
#include <synod/detail/initiation.hpp>
#include <synod/detail/node_core.hpp>

namespace synod::compat {

template <class T>
concept IgnoresOptions = requires {
  typename T::Options::AreIgnored;
};

template <class T>
concept ExecutorOrContext = std::convertible_to<T, asio::any_io_executor> ||
    std::derived_from<std::remove_cvref_t<T>, asio::execution_context>;

template <class T>
[[nodiscard]] asio::any_io_executor executor_from(T& where) {
  if constexpr (std::derived_from<T, asio::execution_context>) {
    return where.get_executor();
  } else {
    return where;
  }
}

SYNOD_OLD_NAMES_BEGIN
// Gives the adapter its option.
template <class S>
[[nodiscard]] NodeOptions&& for_state(NodeOptions&& options, StateAdapter<S>& adapter) {
  adapter.set_remembered_rounds(options.remembered_rounds);
  return std::move(options);
}
SYNOD_OLD_NAMES_END

// As NodeCore::take_snapshot(), but on any thread. A program of 0.1 gets SavedSnapshot::whole.
void take_snapshot(NodeCore& core, NodeCore::Done<absl::StatusOr<SavedSnapshot>> done);

[[nodiscard]] std::string describe_view(const ReplicaView& view);

}  // namespace synod::compat
