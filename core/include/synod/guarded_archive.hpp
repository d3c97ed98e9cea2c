// File: guarded_archive.hpp
//
// cereal archives for bytes that may be hostile: the user's entries, snapshots and vote sections,
// which come from other machines. The format is small and portable: numbers little-endian in their
// own size, a bool as 0 or 1, a length as eight bytes.
//
// cereal makes room for whatever length it reads, so that nine bytes could cost gigabytes. Here
//   - all lengths of one input together may be no more than the bytes that it has, and a few for
//     elements that take none;
//   - vectors, deques and lists grow only as their elements are really read;
//   - trailing bytes are an error, and so are too many levels of nesting;
//   - shared, weak and raw pointers, polymorphic types and long double do not compile.
// The output archive refuses a value that the input archive would refuse for these limits.
// A load function of the user's own must likewise not make room for a number that it read.
//
// A type with a ValueFormat is written in that format: as a whole value just its bytes, and within
// another value their length first. A std::expected is a bool, and then its value or its error.
#pragma once

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <deque>
#include <exception>
#include <expected>
#include <forward_list>
#include <iterator>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <type_traits>
#include <typeindex>
#include <utility>
#include <vector>

#include <cereal/cereal.hpp>

#include <synod/bytes.hpp>
#include <synod/detail/encoding/guarded_types.hpp>
#include <synod/detail/or_silence.hpp>
#include <synod/types.hpp>
#include <synod/value_format.hpp>
#include <synod/version.hpp>

namespace synod {

template <class T>
concept PortableNumber = std::is_arithmetic_v<T> && !std::is_same_v<T, long double>;

// Whether a T is written by its ValueFormat. cereal's functions come first, so that a format never
// changes the bytes of a type that has them.
template <class T>
concept UsesValueFormat =
    HasValueFormat<T> && !cereal::traits::is_output_serializable<T, GuardedOutputArchive>::value &&
    !cereal::traits::is_input_serializable<T, GuardedInputArchive>::value;

// For serialize() of a state, its members and its pieces: the version of the snapshot that
// `archive` writes or reads. Elsewhere it is the highest possible one, so no answer may rely on it.
template <class Archive>
[[nodiscard]] StateVersion snapshot_version(const Archive& archive) {
  if constexpr (requires { archive.snapshot_version(); }) return archive.snapshot_version();
  return guarded::kEveryVersion;
}

// Appends to `out`, which must outlive the archive.
class GuardedOutputArchive
    : public cereal::OutputArchive<GuardedOutputArchive, cereal::AllowEmptyClassElision> {
 public:
  explicit GuardedOutputArchive(Bytes& out, StateVersion version = guarded::kEveryVersion);
  ~GuardedOutputArchive();
  GuardedOutputArchive(const GuardedOutputArchive&) = delete;
  GuardedOutputArchive& operator=(const GuardedOutputArchive&) = delete;

  template <PortableNumber T>
  void numbers(const T* values, std::size_t count) {
    raw(std::as_bytes(std::span(values, count)));
    guarded::to_little_endian<T>(std::span(*out_).first(size()).last(count * sizeof(T)));
  }
  template <PortableNumber T>
  void number(T value) {
    if (room_ < sizeof(T)) return numbers(&value, 1);
    std::byte* const at = room_end_ - room_;
    room_ -= sizeof(T);
    std::memcpy(at, &value, sizeof(T));
    guarded::to_little_endian<T>({at, sizeof(T)});
  }
  // Writes a length, and then the bytes.
  void bytes(std::span<const std::byte> bytes);
  // These throw cereal::Exception for a value that could not be read back.
  void length(cereal::size_type size);
  void enter() {
    if (++depth_ > guarded::kDepthMax) refuse_depth();
  }
  void leave() { --depth_; }
  void finish() const {
    if (std::max(lengths_end_, longest_end_) > size() + guarded::kEmptyElementsMax)
      refuse_empty_elements();
  }
  // Not for applications: see guarded::Borrowed.
  void restart(Bytes& out, StateVersion version);
  // Not for applications: see guarded::write_over(). Requires: nothing is written yet.
  void overwrite() {
    room_ = out_->size();
    room_end_ = out_->data() + room_;
    lengths_end_ = 0;
  }
  // Where the output ends.
  [[nodiscard]] std::size_t size() const { return out_->size() - room_; }
  [[nodiscard]] StateVersion snapshot_version() const { return version_; }
  // Not for applications: see synod/added_fields.hpp.
  void add_fields(std::span<const guarded::AddedField<GuardedOutputArchive>> fields);
  [[nodiscard]] guarded::Growth& growth() { return growth_; }

 private:
  void raw(std::span<const std::byte> bytes);
  void append(std::span<const std::byte> bytes);
  [[noreturn]] static void refuse_depth();
  [[noreturn]] static void refuse_empty_elements();

  Bytes* out_;
  std::size_t room_ = 0;           // So many bytes at the end of `out_` are no output yet.
  std::byte* room_end_ = nullptr;  // That end, while there is room.
  std::uint64_t lengths_end_;      // Where the output would end if each element took one byte.
  std::uint64_t longest_end_ = 0;  // The same for the one length that reaches furthest.
  std::size_t depth_ = 0;
  StateVersion version_;
  guarded::Growth growth_;
};

}  // namespace synod

// These two and their twins for input replace cereal's own functions, to add a branch for formats.
// A save() and a load() for such types would instead collide with those that a program has written
// for them. They also avoid cereal's pointer `self`, which the processor would have to load several
// times for each field.
template <>
template <class T>
inline void cereal::OutputArchive<synod::GuardedOutputArchive,
                                  cereal::AllowEmptyClassElision>::process(T&& head) {
  using Value = std::remove_cvref_t<T>;
  auto& archive = static_cast<synod::GuardedOutputArchive&>(*this);
  prologue(archive, head);
  if constexpr (synod::UsesValueFormat<Value>) {
    synod::Bytes bytes;
    synod::guarded::write_formatted(head, bytes);
    archive.bytes(bytes);
  } else if constexpr (synod::guarded::CannotBeWritten<Value>) {
    synod::guarded::write_without_function(archive, std::as_const(head));
  } else if constexpr (synod::guarded::IsWrittenBy<cereal::traits::has_member_serialize, Value>) {
    cereal::access::member_serialize(archive, const_cast<Value&>(head));
  } else if constexpr (synod::guarded::IsWrittenBy<cereal::traits::has_non_member_save, Value>) {
    CEREAL_SAVE_FUNCTION_NAME(archive, std::as_const(head));
  } else {
    processImpl(head);
  }
  epilogue(archive, head);
}

template <>
template <class... Types>
inline synod::GuardedOutputArchive&
cereal::OutputArchive<synod::GuardedOutputArchive, cereal::AllowEmptyClassElision>::operator()(
    Types&&... args) {
  (process(std::forward<Types>(args)), ...);
  return static_cast<synod::GuardedOutputArchive&>(*this);
}

// cereal's own function adds each type to a table of the whole process, which it locks only if
// every source of the program defines CEREAL_THREAD_SAFE. This one writes the same bytes. It only
// reads the table, once for each type, because CEREAL_CLASS_VERSION may be in another source.
template <>
template <class T>
inline std::uint32_t cereal::OutputArchive<synod::GuardedOutputArchive,
                                           cereal::AllowEmptyClassElision>::registerClassVersion() {
  static const std::size_t hash = std::type_index(typeid(T)).hash_code();
  static const std::uint32_t version = [] {
    using cereal::detail::StaticObject, cereal::detail::Versions;
    [[maybe_unused]] const auto lock = StaticObject<Versions>::lock();
    const auto& versions = StaticObject<Versions>::getInstance().mapping;
    const auto found = versions.find(hash);
    return found != versions.end() ? found->second : cereal::detail::Version<T>::version;
  }();
  if (itsVersionedTypes.insert(hash).second) {
    process(cereal::make_nvp<synod::GuardedOutputArchive>("cereal_class_version", version));
  }
  return version;
}

namespace synod {

// Reads what a GuardedOutputArchive wrote. Throws cereal::Exception for anything else.
class GuardedInputArchive
    : public cereal::InputArchive<GuardedInputArchive, cereal::AllowEmptyClassElision> {
 public:
  // `bytes` must outlive the archive.
  explicit GuardedInputArchive(std::span<const std::byte> bytes,
                               StateVersion version = guarded::kEveryVersion);
  ~GuardedInputArchive();
  GuardedInputArchive(const GuardedInputArchive&) = delete;
  GuardedInputArchive& operator=(const GuardedInputArchive&) = delete;

  template <PortableNumber T>
  void numbers(T* values, std::size_t count) {
    require(count <= rest_.size() / sizeof(T), "the input ends too early");
    if constexpr (std::is_same_v<T, bool>) {
      for (std::size_t i = 0; i < count; ++i) {
        require(std::to_integer<unsigned>(rest_[i]) <= 1, "a bool is neither 0 nor 1");
      }
    }
    // For an array, g++ would expand memcpy to a string instruction that is slower than this call.
    if (count > 1) copy_to(values, count * sizeof(T));
    if (count == 1) std::memcpy(values, rest_.data(), sizeof(T));
    guarded::to_little_endian<T>(std::as_writable_bytes(std::span(values, count)));
    rest_ = rest_.subspan(count * sizeof(T));
  }
  template <PortableNumber T>
  void number(T& value) {
    numbers(&value, 1);
  }
  // Reads a length, and charges it to the element budget that all containers share.
  void length(cereal::size_type& size) {
    number(size);
    require(size <= elements_left_ && size <= rest_.size() + guarded::kEmptyElementsMax,
            "a length is more than the input could hold");
    elements_left_ -= size;
  }
  // Reads a length, and returns that many bytes as a view into the input.
  [[nodiscard]] std::span<const std::byte> bytes();
  // Reading may take a few levels more than writing did.
  void enter() { require(++depth_ <= guarded::kDepthMax + 15, "the input is nested too deeply"); }
  void leave() { --depth_; }

  [[nodiscard]] StateVersion snapshot_version() const { return version_; }
  [[nodiscard]] std::size_t left() const { return rest_.size(); }
  // Not for applications: see guarded::Borrowed.
  void restart(std::span<const std::byte> bytes, StateVersion version);
  // Not for applications: see synod/added_fields.hpp.
  void add_fields(std::span<const guarded::AddedField<GuardedInputArchive>> fields);
  [[nodiscard]] guarded::Growth& growth() { return growth_; }
  static void require(bool condition, const char* otherwise) {
    if (!condition) refuse(otherwise);
  }

 private:
  void copy_to(void* to, std::size_t size) const;
  [[noreturn]] static void refuse(const char* reason);

  std::span<const std::byte> rest_;
  std::uint64_t elements_left_;
  std::size_t depth_ = 0;
  StateVersion version_;
  guarded::Growth growth_;
};

}  // namespace synod

template <>
template <class T>
inline void cereal::InputArchive<synod::GuardedInputArchive,
                                 cereal::AllowEmptyClassElision>::process(T&& head) {
  using Value = std::remove_cvref_t<T>;
  auto& archive = static_cast<synod::GuardedInputArchive&>(*this);
  prologue(archive, head);
  if constexpr (synod::UsesValueFormat<Value>) {
    synod::ValueFormat<Value>::read(archive.bytes(), head);
  } else if constexpr (synod::guarded::CannotBeRead<Value>) {
    synod::guarded::read_without_function(archive, head);
  } else if constexpr (synod::guarded::IsReadBy<cereal::traits::has_member_serialize, Value>) {
    cereal::access::member_serialize(archive, head);
  } else if constexpr (synod::guarded::IsReadBy<cereal::traits::has_non_member_load, Value>) {
    CEREAL_LOAD_FUNCTION_NAME(archive, head);
  } else {
    processImpl(head);
  }
  epilogue(archive, head);
}

template <>
template <class... Types>
inline synod::GuardedInputArchive&
cereal::InputArchive<synod::GuardedInputArchive, cereal::AllowEmptyClassElision>::operator()(
    Types&&... args) {
  (process(std::forward<Types>(args)), ...);
  return static_cast<synod::GuardedInputArchive&>(*this);
}

namespace synod {

// --- What cereal calls ---------------------------------------------------------------------------

template <class T>
void prologue(GuardedOutputArchive& archive, const T& /*value*/) {
  if constexpr (guarded::kNests<T>) archive.enter();
}
template <class T>
void epilogue(GuardedOutputArchive& archive, const T& /*value*/) {
  if constexpr (guarded::kNests<T>) archive.leave();
}
template <class T>
void prologue(GuardedInputArchive& archive, const T& /*value*/) {
  if constexpr (guarded::kNests<T>) archive.enter();
}
template <class T>
void epilogue(GuardedInputArchive& archive, const T& /*value*/) {
  if constexpr (guarded::kNests<T>) archive.leave();
}

template <PortableNumber T>
void CEREAL_SAVE_FUNCTION_NAME(GuardedOutputArchive& archive, const T& value) {
  archive.number(value);
}
template <PortableNumber T>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, T& value) {
  archive.number(value);
}

template <class Archive, class T>
  requires std::same_as<Archive, GuardedOutputArchive> || std::same_as<Archive, GuardedInputArchive>
void CEREAL_SERIALIZE_FUNCTION_NAME(Archive& archive, cereal::NameValuePair<T>& pair) {
  archive(pair.value);
}

template <class T>
void CEREAL_SAVE_FUNCTION_NAME(GuardedOutputArchive& archive, const cereal::SizeTag<T>& tag) {
  archive.length(static_cast<cereal::size_type>(tag.size));
}
template <class T>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, cereal::SizeTag<T>& tag) {
  cereal::size_type size = 0;
  archive.length(size);
  tag.size = static_cast<std::remove_reference_t<T>>(size);
}

// Strings and arrays of numbers come as a whole, in elements of the pointer's type.
template <class T>
using BinaryElement = std::remove_cv_t<std::remove_pointer_t<std::remove_reference_t<T>>>;

template <class T>
  requires PortableNumber<BinaryElement<T>>
void CEREAL_SAVE_FUNCTION_NAME(GuardedOutputArchive& archive, const cereal::BinaryData<T>& whole) {
  archive.numbers(static_cast<const BinaryElement<T>*>(whole.data),
                  static_cast<std::size_t>(whole.size / sizeof(BinaryElement<T>)));
}
template <class T>
  requires PortableNumber<BinaryElement<T>>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, cereal::BinaryData<T>& whole) {
  archive.numbers(static_cast<BinaryElement<T>*>(whole.data),
                  static_cast<std::size_t>(whole.size / sizeof(BinaryElement<T>)));
}

// --- Containers that cereal would make room for before it reads ----------------------------------

namespace guarded {

// Grows `container` only in proportion to the input.
template <class Container>
void load_elements(GuardedInputArchive& archive, Container& container) {
  cereal::size_type size = 0;
  archive(cereal::make_size_tag(size));
  container.clear();
  if constexpr (requires { container.reserve(size); }) {
    constexpr std::size_t kElementBytes = sizeof(typename Container::value_type);
    container.reserve(std::min<std::size_t>(size, archive.left() / kElementBytes + 1));
  }
  for (cereal::size_type i = 0; i < size; ++i) {
    if constexpr (std::is_same_v<typename Container::value_type, bool>) {
      bool value = false;
      archive(value);
      container.push_back(value);
    } else {
      container.emplace_back();
      archive(container.back());
    }
  }
}

}  // namespace guarded

template <class T, class A>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, std::vector<T, A>& elements) {
  if constexpr (PortableNumber<T>) {
    cereal::size_type size = 0;
    archive(cereal::make_size_tag(size));
    GuardedInputArchive::require(size <= archive.left() / sizeof(T), "the input ends too early");
    elements.resize(static_cast<std::size_t>(size));
    archive.numbers(elements.data(), elements.size());
  } else {
    guarded::load_elements(archive, elements);
  }
}
template <class A>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, std::vector<bool, A>& elements) {
  guarded::load_elements(archive, elements);
}
template <class T, class A>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, std::deque<T, A>& elements) {
  guarded::load_elements(archive, elements);
}
template <class T, class A>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, std::list<T, A>& elements) {
  guarded::load_elements(archive, elements);
}
template <class T, class A>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, std::forward_list<T, A>& elements) {
  std::list<T> in_order;
  guarded::load_elements(archive, in_order);
  elements.assign(std::make_move_iterator(in_order.begin()),
                  std::make_move_iterator(in_order.end()));
}

// cereal reverses the order of equal keys, so a node that loaded a snapshot would diverge.
template <class K, class V, class C, class A>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, std::multimap<K, V, C, A>& elements) {
  cereal::size_type size = 0;
  archive(cereal::make_size_tag(size));
  elements.clear();
  for (cereal::size_type i = 0; i < size; ++i) {
    K key;
    V value;
    archive(cereal::make_map_item(key, value));
    elements.emplace_hint(elements.end(), std::move(key), std::move(value));
  }
}
template <class K, class C, class A>
void CEREAL_LOAD_FUNCTION_NAME(GuardedInputArchive& archive, std::multiset<K, C, A>& elements) {
  cereal::size_type size = 0;
  archive(cereal::make_size_tag(size));
  elements.clear();
  for (cereal::size_type i = 0; i < size; ++i) {
    K key;
    archive(key);
    elements.emplace_hint(elements.end(), std::move(key));
  }
}

// Whether these archives can write and read a T.
template <class T>
concept Serializable = UsesValueFormat<T> ||
                       (cereal::traits::is_output_serializable<T, GuardedOutputArchive>::value &&
                        cereal::traits::is_input_serializable<T, GuardedInputArchive>::value) ||
                       guarded::kIsSoundExpected<T>;

// --- Whole values --------------------------------------------------------------------------------

namespace guarded {

template <class T>
concept SoundSide = (std::is_empty_v<T> || Serializable<T>) && std::default_initializable<T>;
#ifndef SYNOD_DOXYGEN  // It does not read the header that declares this template.
template <class T, class E>
inline constexpr bool kIsSoundExpected<std::expected<T, E>> =
    SoundSide<OrSilence<T>> && SoundSide<E>;
#endif

// Returns true, or makes the compiler name the type that cannot be serialised.
template <class T>
consteval bool check_serializable() {
  if constexpr (kIsExpected<T> && !Serializable<T>) {
    using Value = OrSilence<typename T::value_type>;
    using Error = T::error_type;
    static_assert(std::default_initializable<Value> && std::default_initializable<Error>,
                  "synod: the value and the error of a std::expected need default constructors");
    return check_serializable<std::conditional_t<SoundSide<Value>, Error, Value>>();
  } else if constexpr (!Serializable<T>) {
    return add_serialize_or_include_the_cereal_header_for<T>();
  }
  return true;
}

// As write_value(), but it leaves out the added fields of versions after `limit`.
template <class T>
StateVersion write(const T& value, Bytes& out, StateVersion version, StateVersion limit) {
  if constexpr (UsesValueFormat<T>) {
    write_formatted(value, out);
    return 0;
  } else {
    const Borrowed<GuardedOutputArchive, Bytes&> borrowed(out, version);
    GuardedOutputArchive& archive = borrowed.archive();
    archive.growth().limit = limit;
    archive(value);
    archive.finish();
    return archive.growth().needed;
  }
}

// As decode_value(). It obeys `growth`, and notes in it which version the bytes need.
template <class T>
[[nodiscard]] std::string read(std::span<const std::byte> bytes, T& value, Growth& growth,
                               StateVersion version = kEveryVersion) {
  try {
    if constexpr (UsesValueFormat<T>) {
      ValueFormat<T>::read(bytes, value);
    } else {
      const Borrowed<GuardedInputArchive, std::span<const std::byte>> borrowed(bytes, version);
      GuardedInputArchive& archive = borrowed.archive();
      archive.growth() = growth;
      archive(value);
      GuardedInputArchive::require(archive.left() == 0, "there are bytes left over");
      growth = archive.growth();
    }
    return {};
  } catch (...) {
    return why_undecoded();
  }
}

// As write_value(), but over the content of `buffer`, because a vector grows slowly. Returns the
// size of the value; the buffer may be longer. It raises `needed` to what the added fields need.
template <class T>
[[nodiscard]] std::size_t write_over(const T& value, Bytes& buffer, StateVersion& needed) {
  if constexpr (UsesValueFormat<T>) {
    buffer.clear();
    write_formatted(value, buffer);
    return buffer.size();
  } else {
    const Borrowed<GuardedOutputArchive, Bytes&> borrowed(buffer, kEveryVersion);
    GuardedOutputArchive& archive = borrowed.archive();
    archive.overwrite();
    archive(value);
    archive.finish();
    needed = std::max(needed, archive.growth().needed);
    return archive.size();
  }
}

}  // namespace guarded

// Appends `value` to `out`, and returns the version that its added fields need. Throws what a
// function of the value throws, or cereal::Exception, also if they need more than `version`.
template <class T>
StateVersion write_value(const T& value, Bytes& out,
                         StateVersion version = guarded::kEveryVersion) {
  const StateVersion needed = guarded::write(value, out, version, guarded::kEveryVersion);
  if (needed > version) guarded::refuse_early_field(needed, version);
  return needed;
}

// The same, but returns false instead of an exception, and then leaves `out` as it was. It omits
// the added fields of versions after `limit`.
template <class T>
[[nodiscard]] bool encode_value(const T& value, Bytes& out,
                                StateVersion limit = guarded::kEveryVersion) {
  const std::size_t before = out.size();
  try {
    guarded::write(value, out, guarded::kEveryVersion, limit);
    return true;
  } catch (...) {
    out.resize(before);
    return false;
  }
}

// Decodes all of `bytes` into `value`. Returns an empty string on success. Otherwise returns the
// reason, and the caller must discard `value`. An added field that T lacks is such a reason.
template <class T>
[[nodiscard]] std::string decode_value(std::span<const std::byte> bytes, T& value,
                                       StateVersion version = guarded::kEveryVersion) {
  guarded::Growth growth;
  return guarded::read(bytes, value, growth, version);
}

// The same for an outcome or an answer at a client: it skips the added fields that T lacks.
template <class T>
[[nodiscard]] std::string decode_reply(std::span<const std::byte> bytes, T& value) {
  guarded::Growth growth{.skips_unknown = true};
  return guarded::read(bytes, value, growth);
}

// States, outcomes and queries may hold a RoundNum or a NodeId: cereal calls these for them.
template <class Archive, class Tag>
std::uint64_t save_minimal(const Archive& /*archive*/, const Number<Tag>& number) {
  return number.value();
}
template <class Archive, class Tag>
void load_minimal(const Archive& /*archive*/, Number<Tag>& number, const std::uint64_t& value) {
  number = Number<Tag>(value);
}

}  // namespace synod

CEREAL_SETUP_ARCHIVE_TRAITS(synod::GuardedInputArchive, synod::GuardedOutputArchive)
