// File: guarded_types.hpp
//
// How the guarded archives choose the function for a type. If cereal has none, they use the type's
// format, or refuse it. Not for applications.
#pragma once

#include <cstddef>
#include <span>
#include <type_traits>

#include <cereal/cereal.hpp>

#include <synod/bytes.hpp>
#include <synod/value_format.hpp>

namespace synod {

class GuardedInputArchive;
class GuardedOutputArchive;

namespace guarded {

// Reads the bytes back, because no node could apply an entry that only its writer accepts.
template <class T>
void write_formatted(const T& value, Bytes& out) {
  const std::size_t before = out.size();
  ValueFormat<T>::write(value, out);
  T copy{};
  ValueFormat<T>::read(std::span<const std::byte>(out).subspan(before), copy);
}

// Whether cereal would call the kind of function that its trait `Has` looks for: T has no other,
// and the program has not made a choice with cereal::specialize.
template <template <class, class> class Has, class T>
concept IsWrittenBy = !cereal::traits::is_specialized<T, GuardedOutputArchive>::value &&
                      cereal::traits::is_output_serializable<T, GuardedOutputArchive>::value &&
                      Has<T, GuardedOutputArchive>::value;
template <template <class, class> class Has, class T>
concept IsReadBy = !cereal::traits::is_specialized<T, GuardedInputArchive>::value &&
                   cereal::traits::is_input_serializable<T, GuardedInputArchive>::value &&
                   Has<T, GuardedInputArchive>::value;

// cereal needs no function for an empty class, or for its own wrappers of a base and a deferred
// value.
template <class T>
concept NeedsNoFunction =
    std::is_empty_v<T> || std::is_base_of_v<cereal::traits::detail::BaseCastBase, T> ||
    std::is_base_of_v<cereal::detail::DeferredDataCore, T>;
template <class T>
concept CannotBeWritten =
    !NeedsNoFunction<T> &&
    cereal::traits::detail::count_output_serializers<T, GuardedOutputArchive>::value == 0;
template <class T>
concept CannotBeRead =
    !NeedsNoFunction<T> &&
    cereal::traits::detail::count_input_serializers<T, GuardedInputArchive>::value == 0;

// One message for both archives, in place of cereal's.
template <class T>
void refuse_value() {
  static_assert(sizeof(T) == 0,
                "synod: this type cannot be serialised. For one of the standard's, include its "
                "header of cereal, such as <cereal/types/string.hpp>; give one of your own a "
                "serialize(). Shared and weak pointers and long double are not supported");
}

}  // namespace guarded

}  // namespace synod
