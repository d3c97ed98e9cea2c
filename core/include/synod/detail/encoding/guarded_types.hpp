// File: guarded_types.hpp
//
// The limits and the tools of the guarded archives, and how they choose the function for a type. If
// cereal has none, they use the type's format, or refuse it. Not for applications.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <span>
#include <string>
#include <type_traits>
#include <utility>

#include <cereal/cereal.hpp>

#include <synod/bytes.hpp>
#include <synod/value_format.hpp>
#include <synod/version.hpp>

namespace synod {

class GuardedInputArchive;
class GuardedOutputArchive;

namespace guarded {

// Levels of values within values. A container, a pair or a pointer takes one to four.
inline constexpr std::size_t kDepthMax = 1024;
// Elements that take no bytes, in one value.
inline constexpr std::uint64_t kEmptyElementsMax = 1024;

// Swaps the bytes of each number on a big-endian machine.
template <class T>
void to_little_endian(std::span<std::byte> bytes) {
  if constexpr (std::endian::native == std::endian::big && sizeof(T) > 1) {
    for (std::size_t at = 0; at < bytes.size(); at += sizeof(T)) {
      const auto first = bytes.begin() + static_cast<std::ptrdiff_t>(at);
      std::reverse(first, first + sizeof(T));
    }
  }
}

// For a value that is not part of a snapshot.
inline constexpr StateVersion kEveryVersion = 0xffff;

// A value that holds no other adds no level.
template <class T>
inline constexpr bool kNests = !std::is_arithmetic_v<T>;
template <class T>
inline constexpr bool kNests<cereal::BinaryData<T>> = false;
template <class T>
inline constexpr bool kNests<cereal::SizeTag<T>> = false;

// An archive for one value. Making cereal's tables costs more than a small value does. So each
// thread keeps an archive for as long as they stay blank, and lends it to one value at a time.
template <class Archive, class Medium>
class Borrowed {
 public:
  Borrowed(Medium medium, StateVersion version) : archive_(borrow(medium, version)) {}
  ~Borrowed() { give_back(archive_); }
  Borrowed(const Borrowed&) = delete;
  Borrowed& operator=(const Borrowed&) = delete;

  [[nodiscard]] Archive& archive() const { return *archive_; }

 private:
  [[nodiscard]] static Archive* borrow(Medium medium, StateVersion version);
  static void give_back(Archive* archive) noexcept;

  Archive* archive_;
};

// How an archive treats added fields (synod/added_fields.hpp), and what it has seen of them.
struct Growth {
  StateVersion limit = kEveryVersion;  // A writer leaves out the fields of later versions.
  StateVersion needed = 0;             // The latest version of a field in the bytes.
  bool skips_unknown = false;          // Otherwise a reader refuses a field that it does not know.
};

// An added field of one object, whatever its type.
template <class Archive>
struct AddedField {
  StateVersion since;
  void* value;
  void* blank;                            // The same field of a default-constructed object.
  void (*pass)(Archive& archive, void*);  // Writes or reads one of the two.
};

// Throws cereal::Exception for a snapshot that older programs could not load.
[[noreturn]] void refuse_early_field(StateVersion needed, StateVersion version);
// The exception that is being handled, as the result of decode_value().
[[nodiscard]] std::string why_undecoded();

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

// One message for every place, in place of cereal's. The compiler begins it with the name of this
// function and with T, so the name says what to do.
template <class T>
consteval bool add_serialize_or_include_the_cereal_header_for() {
  static_assert(sizeof(T) == 0,
                "synod: this type cannot be serialised. For one of the standard's, include its "
                "header of cereal, such as <cereal/types/string.hpp>; give one of your own a "
                "serialize(), or a synod::ValueFormat. Shared, weak and raw pointers, polymorphic "
                "types and long double are not supported");
  return true;
}

template <class T>
inline constexpr bool kIsExpected = false;
template <class T, class E>
inline constexpr bool kIsExpected<std::expected<T, E>> = true;
// Whether T is a std::expected whose value and error can be serialised.
template <class T>
inline constexpr bool kIsSoundExpected = false;

// These two come last, so that a program's own functions for a std::expected keep their bytes.
template <class Archive, class T>
void write_without_function([[maybe_unused]] Archive& archive, [[maybe_unused]] const T& value) {
  if constexpr (kIsExpected<T>) {
    archive(value.has_value());
    if (!value.has_value()) {
      archive(value.error());
    } else if constexpr (!std::is_void_v<typename T::value_type>) {
      archive(*value);
    }
  } else {
    static_assert(add_serialize_or_include_the_cereal_header_for<T>());
  }
}
template <class Archive, class T>
void read_without_function([[maybe_unused]] Archive& archive, [[maybe_unused]] T& value) {
  if constexpr (kIsExpected<T>) {
    bool has_value = false;
    archive(has_value);
    value = has_value ? T() : T(std::unexpect);
    if (!has_value) {
      archive(value.error());
    } else if constexpr (!std::is_void_v<typename T::value_type>) {
      archive(*value);
    }
  } else {
    static_assert(add_serialize_or_include_the_cereal_header_for<T>());
  }
}

}  // namespace guarded

// --- What does not compile -----------------------------------------------------------------------

template <class T>
void CEREAL_SAVE_FUNCTION_NAME(GuardedOutputArchive&, const std::shared_ptr<T>&) = delete;
template <class T>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive&, std::shared_ptr<T>&) = delete;
template <class T>
void CEREAL_SAVE_FUNCTION_NAME(GuardedOutputArchive&, const std::weak_ptr<T>&) = delete;
template <class T>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive&, std::weak_ptr<T>&) = delete;
template <class T, class D>
  requires std::is_polymorphic_v<T>
void CEREAL_SAVE_FUNCTION_NAME(GuardedOutputArchive&, const std::unique_ptr<T, D>&) = delete;
template <class T, class D>
  requires std::is_polymorphic_v<T>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive&, std::unique_ptr<T, D>&) = delete;

}  // namespace synod
