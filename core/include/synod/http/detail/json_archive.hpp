// File: json_archive.hpp
//
// cereal archives for the JSON that synod/json.hpp describes. Not for applications.
#pragma once

#include <algorithm>
#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <limits>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <typeindex>
#include <utility>
#include <variant>
#include <vector>

#include <absl/functional/function_ref.h>
#include <absl/status/statusor.h>
#include <cereal/cereal.hpp>

#include <synod/guarded_archive.hpp>
#include <synod/http/detail/json_text.hpp>
#include <synod/json_format.hpp>
#include <synod/silence.hpp>
#include <synod/text.hpp>

namespace synod::json {

// --- Kinds of types ------------------------------------------------------------------------------

// Whether T is an instance of the template.
template <class T, template <class...> class Template>
inline constexpr bool is_a = false;
// It is.
template <class... Arguments, template <class...> class Template>
inline constexpr bool is_a<Template<Arguments...>, Template> = true;
// Whether T is an array of a fixed size.
template <class T>
inline constexpr bool is_array = std::is_array_v<T>;
// The standard's is one.
template <class T, std::size_t kSize>
inline constexpr bool is_array<std::array<T, kSize>> = true;

// It is null if it is empty.
template <class T>
concept Nullable = is_a<T, std::optional> || is_a<T, std::unique_ptr>;
// It grows at its end. Other containers go through cereal's functions.
template <class T>
concept Sequence = is_a<T, std::vector> || is_a<T, std::deque> || is_a<T, std::list>;
// A map of the standard, or one with the same interface.
template <class T>
concept Map =
    requires(T& map, T::key_type key) {
      { map.try_emplace(std::move(key)).first->second } -> std::same_as<typename T::mapped_type&>;
    } && !cereal::traits::has_member_serialize<T, GuardedOutputArchive>::value &&
    !cereal::traits::has_member_save<T, GuardedOutputArchive>::value;
// It stands for nothing.
template <class T>
concept Nothing = std::same_as<T, std::monostate> || std::same_as<T, Silence>;
// An enumeration whose values have names.
template <class T>
concept NamedEnum = std::is_enum_v<T> && requires(T value) { json_names(value); };
// Whether a T passes as the bytes of its ValueFormat.
template <class T>
concept PlainBytes = UsesValueFormat<T> && !HasJsonFormat<T>;

// Refuses a Protobuf message whose JSON the program has not included.
template <class T>
constexpr void check_plain_bytes() {
  static_assert(!(protobuf_message::Generated<T> && requires { T::GetDescriptor(); }),
                "synod: for the JSON of a Protobuf message, include <synod/json_protobuf.hpp>");
}

// The name of an alternative of a variant; empty if it has none.
template <class T>
[[nodiscard]] std::string name_of() {
  if constexpr (requires { std::string(T::kJsonName); }) return std::string(T::kJsonName);
  if (Nothing<T>) return "null";
  if (std::same_as<T, bool>) return "bool";
  if (std::integral<T>) return "integer";
  if (std::floating_point<T>) return "real";
  if (std::same_as<T, std::string>) return "text";
  if (std::same_as<T, Bytes> || std::same_as<T, Payload>) return "bytes";
  return name_of_class(typeid(T));
}
// The names of all alternatives.
template <class... Alternatives>
[[nodiscard]] const std::vector<std::string>& names_of(const std::variant<Alternatives...>&) {
  static const std::vector<std::string> names = distinct_names({name_of<Alternatives>()...});
  return names;
}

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

// --- Writing -------------------------------------------------------------------------------------

// What the functions of a value write to.
class OutputArchive : public cereal::OutputArchive<OutputArchive, cereal::AllowEmptyClassElision>,
                      public cereal::traits::TextArchive {
 public:
  // `writer` must outlive the archive.
  explicit OutputArchive(Writer& writer);
  ~OutputArchive() override;

  // Writes a member of the current value. `name` may be null.
  template <class T>
  void member(const char* name, const T& value) {
    if constexpr (is_a<T, cereal::NameValuePair>) {
      member(value.name, value.value);
    } else if constexpr (is_a<T, cereal::SizeTag>) {
      writer_.length(value.size);
    } else {
      writer_.enter(name);
      write(value);
      writer_.leave();
    }
  }

  // Writes the current value.
  template <class T>
  void write(const T& value) {
    if constexpr (HasJsonFormat<T>) {
      writer_.raw(JsonFormat<T>::write(value));
    } else if constexpr (Nothing<T>) {
      writer_.null();
    } else if constexpr (std::is_arithmetic_v<T>) {
      write_number(value);
    } else if constexpr (std::is_enum_v<T>) {
      write_enum(value);
    } else if constexpr (std::same_as<T, std::string>) {
      writer_.text(value);
    } else if constexpr (std::same_as<T, Bytes>) {
      writer_.bytes(value);
    } else if constexpr (is_a<T, cereal::BinaryData>) {
      writer_.bytes({reinterpret_cast<const std::byte*>(value.data), value.size});
    } else if constexpr (Nullable<T>) {
      value ? write(*value) : writer_.null();
    } else if constexpr (is_a<T, std::variant>) {
      writer_.begin(Shape::kObject);
      const char* const name = names_of(value).at(value.index()).c_str();
      std::visit([this, name](const auto& chosen) { this->member(name, chosen); }, value);
    } else if constexpr (Sequence<T> || is_array<T>) {
      writer_.begin(Shape::kArray);
      for (const auto& element : value) member(nullptr, element);
    } else if constexpr (is_a<T, std::pair> || is_a<T, std::tuple>) {
      writer_.begin(Shape::kArray);
      std::apply([&](const auto&... each) { (this->member(nullptr, each), ...); }, value);
    } else if constexpr (Map<T>) {
      write_map(value);
    } else if constexpr (UsesValueFormat<T>) {
      check_plain_bytes<T>();
      Bytes bytes;
      ValueFormat<T>::write(value, bytes);
      writer_.bytes(bytes);
    } else {
      if (!cereal::traits::has_minimal_output_serialization<T, OutputArchive>::value)
        writer_.begin(Shape::kStruct);
      (*this)(OwnFunctions<const T>{value});
    }
  }

 private:
  template <class T>
  void write_number(T value) {
    if constexpr (std::same_as<T, bool>) {
      writer_.boolean(value);
    } else if constexpr (std::floating_point<T>) {
      writer_.real(value);
    } else {
      writer_.integer(std::conditional_t<std::is_signed_v<T>, std::int64_t, std::uint64_t>{value});
    }
  }
  template <class T>
  void write_enum(T value) {
    if constexpr (NamedEnum<T>) {
      const auto names = json_names(value);
      const auto place = static_cast<std::size_t>(value);
      if (place < names.size()) return writer_.text(names[place]);
    }
    write_number(static_cast<std::underlying_type_t<T>>(value));
  }
  template <class T>
  void write_map(const T& map) {
    if constexpr (std::same_as<typename T::key_type, std::string>) {
      if (std::ranges::all_of(map, [](const auto& item) { return is_utf8(item.first); })) {
        writer_.begin(Shape::kObject);
        for (const auto& [key, value] : map) write_item(key, value);
        return;
      }
    }
    writer_.begin(Shape::kArray);
    for (const auto& item : map) member(nullptr, item);
  }
  template <class T>
  void write_item(const std::string& key, const T& value) {
    writer_.enter_key(key);
    write(value);
    writer_.leave();
  }

  Writer& writer_;
};

// --- Reading -------------------------------------------------------------------------------------

// What the functions of a value read from. A container grows only as its elements are really read.
class InputArchive : public cereal::InputArchive<InputArchive, cereal::AllowEmptyClassElision>,
                     public cereal::traits::TextArchive {
 public:
  // `reader` must outlive the archive.
  explicit InputArchive(Reader& reader);
  ~InputArchive() override;

  // How many fields of the current struct were not read yet: for fields that only some values have.
  [[nodiscard]] std::size_t left() const { return reader_.left(); }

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
    } else if constexpr (Nullable<T> || Sequence<T> || Map<T>) {
      value = T();
    } else {
      reader_.miss();
      if constexpr (std::is_scalar_v<T>) value = T();  // A load() may go on with it.
    }
  }

  // Reads the current value.
  template <class T>
  void read(T& value) {
    if constexpr (HasJsonFormat<T>) {
      JsonFormat<T>::read(reader_.raw(), value);
    } else if constexpr (Nothing<T>) {
      if (!reader_.is_null()) reader_.begin(Shape::kObject);
    } else if constexpr (std::is_arithmetic_v<T>) {
      value = read_number<T>();
    } else if constexpr (std::is_enum_v<T>) {
      value = read_enum<T>();
    } else if constexpr (std::same_as<T, std::string>) {
      value = reader_.text();
    } else if constexpr (std::same_as<T, Bytes>) {
      value = reader_.bytes();
    } else if constexpr (is_a<T, cereal::BinaryData>) {
      read_binary(value.data, value.size);
    } else if constexpr (Nullable<T>) {
      read_nullable(value);
    } else if constexpr (is_a<T, std::variant>) {
      read_variant(value, std::make_index_sequence<std::variant_size_v<T>>());
    } else if constexpr (Sequence<T>) {
      read_sequence(value);
    } else if constexpr (is_array<T>) {
      reader_.begin(Shape::kArray);
      for (auto& element : value) member(nullptr, element);
    } else if constexpr (is_a<T, std::pair> || is_a<T, std::tuple>) {
      reader_.begin(Shape::kArray);
      std::apply([&](auto&... each) { (this->member(nullptr, each), ...); }, value);
    } else if constexpr (Map<T>) {
      read_map(value);
    } else if constexpr (UsesValueFormat<T>) {
      check_plain_bytes<T>();
      ValueFormat<T>::read(reader_.bytes(), value);
    } else {
      read_by_own_functions(value);
    }
  }

 private:
  void read_binary(void* to, std::uint64_t size);
  template <class T>
  void read_by_own_functions(T& value);
  template <class T>
  [[nodiscard]] T read_number() const {
    using Limits = std::numeric_limits<T>;
    if constexpr (std::same_as<T, bool>) {
      return reader_.boolean();
    } else if constexpr (std::floating_point<T>) {
      return static_cast<T>(reader_.real(Limits::max()));
    } else if constexpr (std::is_signed_v<T>) {
      return static_cast<T>(reader_.integer(Limits::min(), Limits::max()));
    } else {
      return static_cast<T>(reader_.integer(Limits::max()));
    }
  }
  template <class T>
  [[nodiscard]] T read_enum() const {
    if constexpr (NamedEnum<T>) {
      return static_cast<T>(reader_.choice(json_names(T())));
    } else {
      return static_cast<T>(read_number<std::underlying_type_t<T>>());
    }
  }
  template <class T>
  void read_nullable(T& value) {
    value.reset();
    if (reader_.is_null()) return;
    if constexpr (is_a<T, std::optional>) {
      value.emplace();
    } else {
      value.reset(cereal::access::construct<typename T::element_type>());
    }
    read(*value);
  }
  template <class T, std::size_t... kPlaces>
  void read_variant(T& value, std::index_sequence<kPlaces...> /*places*/) {
    const std::size_t place = reader_.enter_choice(names_of(value));
    ((place == kPlaces ? read(value.template emplace<kPlaces>()) : void()), ...);
    reader_.leave();
  }
  template <class T>
  void read_sequence(T& elements) {
    elements.clear();
    for (reader_.begin(Shape::kArray); reader_.left() > 0;) {
      if constexpr (std::same_as<typename T::value_type, bool>) {
        bool element = false;
        member(nullptr, element);
        elements.push_back(element);
      } else {
        member(nullptr, elements.emplace_back());
      }
    }
  }
  template <class T>
  void read_map(T& map) {
    const auto place_for = [&map](T::key_type key) -> auto& {
      const auto [item, is_new] = map.try_emplace(std::move(key));
      if (!is_new) Reader::refuse("this key comes twice");
      return item->second;
    };
    map.clear();
    if constexpr (std::same_as<typename T::key_type, std::string>) {
      if (reader_.is_object()) {
        for (reader_.begin(Shape::kObject); reader_.left() > 0; reader_.leave())
          read(place_for(std::string(reader_.enter_key())));
        return;
      }
    }
    for (reader_.begin(Shape::kArray); reader_.left() > 0; reader_.leave()) {
      (void)reader_.enter(nullptr);
      reader_.begin(Shape::kArray);
      typename T::key_type key{};
      member(nullptr, key);
      member(nullptr, place_for(std::move(key)));
    }
  }

  Reader& reader_;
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
    self->member(nullptr, head);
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

template <class T>
void InputArchive::read_by_own_functions(T& value) {
  if (!cereal::traits::has_minimal_input_serialization<T, InputArchive>::value)
    reader_.begin(Shape::kStruct);
  (*this)(OwnFunctions<T>{value});
}

// --- Whole values --------------------------------------------------------------------------------

// Writes `value` as the writer's current one. It throws what a function of the value throws.
template <class T>
void write(const T& value, Writer& writer) {
  OutputArchive(writer).write(value);
}
// Reads the reader's current value. It throws if that is wrong.
template <class T>
void read(Reader& reader, T& value) {
  InputArchive(reader).read(value);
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
// Returns what `visit` writes. It catches all exceptions.
[[nodiscard]] absl::StatusOr<std::string> write_text(absl::FunctionRef<void(Writer&)> visit);

}  // namespace synod::json
