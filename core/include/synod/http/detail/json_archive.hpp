// File: json_archive.hpp
//
// cereal archives for the JSON that docs/reference/http.md describes. Not for applications.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <type_traits>
#include <typeindex>
#include <utility>
#include <vector>

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>
#include <cereal/cereal.hpp>

#include <synod/http/detail/json_forms.hpp>

namespace synod::json {

// The version that CEREAL_CLASS_VERSION gives T in any source of the program.
template <class T>
[[nodiscard]] std::uint32_t class_version() {
  static const std::uint32_t version = [] {
    using cereal::detail::StaticObject, cereal::detail::Versions;
    [[maybe_unused]] const auto lock = StaticObject<Versions>::lock();
    const auto& versions = StaticObject<Versions>::getInstance().mapping;
    const auto found = versions.find(std::type_index(typeid(T)).hash_code());
    return found != versions.end() ? found->second : cereal::detail::Version<T>::version;
  }();
  return version;
}

// Asks an archive to call the functions that cereal knows for the value.
template <class T>
struct OwnFunctions {
  T& value;  // It outlives the call.
};

// The memory of a value that was just made, so that all its parts have their defaults. A local
// variable of a load() lies outside, and may not even be initialised.
class NewValue {
 public:
  // It contains nothing.
  NewValue() = default;
  // It only compares addresses.
  template <class T>
  explicit NewValue(const T& value)
      : first_(reinterpret_cast<std::uintptr_t>(std::addressof(value))), size_(sizeof(T)) {}

  // Whether `part` lies within the value.
  [[nodiscard]] bool contains(const void* part) const {
    return reinterpret_cast<std::uintptr_t>(part) - first_ < size_;
  }

 private:
  std::uintptr_t first_ = 0;
  std::size_t size_ = 0;
};

// Where it has no default, it is empty if it is omitted.
template <class T>
concept MayBeEmpty = Nullable<T> || Sequence<T> || Map<T>;

// --- Writing -------------------------------------------------------------------------------------

// What the functions of a value write to. It also lists the fields of a class for its schema,
// because a third archive would compile each serialize() once more.
class OutputArchive : public cereal::OutputArchive<OutputArchive, cereal::AllowEmptyClassElision>,
                      public cereal::traits::TextArchive {
 public:
  // `writer` must outlive the archive.
  explicit OutputArchive(Writer& writer);
  ~OutputArchive() override;

  // The members that `visit` gives to an archive. They belong to `value`.
  [[nodiscard]] static std::vector<Field> fields_of(NewValue value,
                                                    absl::FunctionRef<void(OutputArchive&)> visit);

  // For the forms.
  [[nodiscard]] Writer& writer() const { return writer_; }

  // Takes a member from the functions of a class. `name` may be null.
  template <class T>
  void field(const char* name, const T& value) {
    if constexpr (is_a<T, cereal::NameValuePair>) {
      field(value.name, value.value);
    } else if constexpr (is_a<T, cereal::SizeTag>) {
      length(value.size);
    } else {
      any_field(name, std::addressof(value), {&write_at<T>, &describe<T>, MayBeEmpty<T>});
    }
  }
  // Writes a member of the current value. `name` may be null.
  template <class T>
  void member(const char* name, const T& value) {
    writer_.enter(name);
    write(value);
    writer_.leave();
  }
  // Writes the current value.
  template <class T>
  void write(const T& value) {
    Form<T>::write(*this, value);
  }

 private:
  struct FieldType {
    void (*write)(OutputArchive& out, const void* value);
    Describe describe;
    bool may_be_empty;
  };

  template <class T>
  static void write_at(OutputArchive& out, const void* value) {
    out.write(*static_cast<const T*>(value));
  }
  void length(std::uint64_t elements);
  void any_field(const char* name, const void* value, const FieldType& type);

  Writer& writer_;
  std::vector<Field>* fields_ = nullptr;  // If it is set, fields are listed here and not written.
  NewValue listed_;
};

// --- Reading -------------------------------------------------------------------------------------

// What the functions of a value read from.
class InputArchive : public cereal::InputArchive<InputArchive, cereal::AllowEmptyClassElision>,
                     public cereal::traits::TextArchive {
 public:
  // `reader` must outlive the archive.
  explicit InputArchive(Reader& reader);
  ~InputArchive() override;

  // How many fields of the current struct were not read yet: for fields that only some values have.
  [[nodiscard]] std::size_t left() const { return reader_.left(); }
  // For the forms.
  [[nodiscard]] Reader& reader() const { return reader_; }

  // Reads a member of the current value. `name` may be null.
  template <class T>
  void member(const char* name, T& value) {
    if constexpr (is_a<T, cereal::NameValuePair>) {
      member(value.name, value.value);
    } else if constexpr (is_a<T, cereal::SizeTag>) {
      value.size = static_cast<std::remove_reference_t<decltype(value.size)>>(reader_.length());
    } else if (reader_.enter(name)) {
      read(value);
      reader_.leave();
    } else if (new_value_.contains(std::addressof(value))) {
      return;  // It keeps its default.
    } else if constexpr (MayBeEmpty<T>) {
      value = T();
    } else {
      reader_.miss();
      if constexpr (std::is_scalar_v<T>) value = T();  // A load() may go on with it.
    }
  }
  // If the current value is an object, reads its only member and returns true.
  template <class T>
  [[nodiscard]] bool wrapped(const char* name, T& value) {
    if (!reader_.is_object()) return false;
    reader_.begin(Shape::kObject);
    member(name, value);
    return true;
  }
  // Reads the current value.
  template <class T>
  void read(T& value) {
    Form<T>::read(*this, value);
  }
  // The same for a value that was just made. Its omitted fields stay as they are.
  template <class T>
  void read_new(T& value) {
    const NewValue outer = std::exchange(new_value_, NewValue(value));
    read(value);
    new_value_ = outer;
  }

 private:
  Reader& reader_;
  NewValue new_value_;
};

}  // namespace synod::json

CEREAL_SETUP_ARCHIVE_TRAITS(synod::json::InputArchive, synod::json::OutputArchive)

// The archives decide themselves what each value becomes, because cereal's functions for the
// standard's types would write their inner workings.
template <>
template <class T>
inline void cereal::OutputArchive<synod::json::OutputArchive,
                                  cereal::AllowEmptyClassElision>::process(T&& head) {
  using Plain = std::remove_cvref_t<T>;
  if constexpr (synod::json::is_a<Plain, synod::json::OwnFunctions>) {
    self->processImpl(head.value);
  } else if constexpr (std::is_base_of_v<traits::detail::BaseCastBase, Plain>) {
    self->processImpl(head);
  } else {
    self->field(nullptr, head);
  }
}
// The same for reading.
template <>
template <class T>
inline void
cereal::InputArchive<synod::json::InputArchive, cereal::AllowEmptyClassElision>::process(T&& head) {
  using Plain = std::remove_cvref_t<T>;
  if constexpr (synod::json::is_a<Plain, synod::json::OwnFunctions>) {
    self->processImpl(head.value);
  } else if constexpr (std::is_base_of_v<traits::detail::BaseCastBase, Plain>) {
    self->processImpl(head);
  } else {
    self->member(nullptr, head);
  }
}
// The text has no field for a class version.
template <>
template <class T>
inline std::uint32_t cereal::OutputArchive<synod::json::OutputArchive,
                                           cereal::AllowEmptyClassElision>::registerClassVersion() {
  return synod::json::class_version<T>();
}
// The same for reading.
template <>
template <class T>
inline std::uint32_t cereal::InputArchive<synod::json::InputArchive,
                                          cereal::AllowEmptyClassElision>::loadClassVersion() {
  return synod::json::class_version<T>();
}

namespace synod::json {

// An object of the fields that the class's functions name, unless they begin with a length.
template <class T>
struct ClassForm {
  static void write(auto& out, const T& value) {
    if (functions() != Functions::kMinimal) out.writer().begin(Shape::kStruct);
    out(OwnFunctions<const T>{value});
  }
  static void read(auto& in, T& value) {
    if (!cereal::traits::has_minimal_input_serialization<T, InputArchive>::value)
      in.reader().begin(Shape::kStruct);
    in(OwnFunctions<T>{value});
  }
  static std::string schema([[maybe_unused]] Schemas& schemas) {
    if constexpr (std::is_default_constructible_v<T>) {
      return schemas.of_class(typeid(T), functions(), [] { return default_fields(); });
    }
    return kAnySchema;
  }

 private:
  // The default value may be too large for the stack.
  static std::vector<Field> default_fields() {
    const auto value = std::make_unique<T>();
    return OutputArchive::fields_of(
        NewValue(*value), [&value](OutputArchive& out) { out(OwnFunctions<const T>{*value}); });
  }
  static constexpr Functions functions() {
    namespace traits = cereal::traits;
    if (traits::has_minimal_output_serialization<T, OutputArchive>::value)
      return Functions::kMinimal;
    const bool has_save = traits::has_member_save<T, OutputArchive>::value ||
                          traits::has_non_member_save<T, OutputArchive>::value ||
                          traits::has_member_versioned_save<T, OutputArchive>::value ||
                          traits::has_non_member_versioned_save<T, OutputArchive>::value;
    return has_save ? Functions::kSave : Functions::kSerialize;
  }
};

// --- Whole values --------------------------------------------------------------------------------

// Writes `value` as the writer's current one. It throws what a function of the value throws.
template <class T>
void write(const T& value, Writer& writer) {
  OutputArchive(writer).write(value);
}
// Reads the reader's current value into one that was just made. It throws if the text is wrong.
template <class T>
void read(Reader& reader, T& value) {
  InputArchive(reader).read_new(value);
}

// What is wrong with a text.
struct Mistake {
  std::string path;  // As Reader::path().
  std::string why;   // For a person.

  // Both, for a person.
  [[nodiscard]] std::string sentence() const { return path.empty() ? why : path + ": " + why; }
};
// Parses `text` and lets `visit` read it. It catches all exceptions.
[[nodiscard]] std::optional<Mistake> read_text(std::string_view text,
                                               absl::FunctionRef<void(Reader&)> visit);
// Returns what `visit` writes, in the one buffer that it was written to. It catches all exceptions,
// and fails with kResourceExhausted if the text would exceed `bytes_max`, or memory runs out.
[[nodiscard]] absl::StatusOr<std::string> write_text(absl::FunctionRef<void(Writer&)> visit,
                                                     std::size_t bytes_max = SIZE_MAX);

}  // namespace synod::json
