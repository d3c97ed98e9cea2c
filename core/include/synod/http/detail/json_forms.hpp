// File: json_forms.hpp
//
// The JSON of each kind of type. A form writes, reads and describes its kind, and form_of() alone
// chooses it, so the three agree. Not for applications: docs/reference/http.md has the rules.
#pragma once

#include <array>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <expected>
#include <limits>
#include <list>
#include <memory>
#include <optional>
#include <ratio>
#include <set>
#include <string>
#include <tuple>
#include <type_traits>
#include <unordered_set>
#include <utility>
#include <variant>
#include <vector>

#include <cereal/cereal.hpp>

#include <synod/guarded_archive.hpp>
#include <synod/http/detail/json_schemas.hpp>
#include <synod/http/detail/json_text.hpp>
#include <synod/json_format.hpp>
#include <synod/log_time.hpp>
#include <synod/silence.hpp>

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
// It grows by single elements. Other containers go through cereal's functions.
template <class T>
concept Sequence = is_a<T, std::vector> || is_a<T, std::deque> || is_a<T, std::list> ||
                   is_a<T, std::set> || is_a<T, std::multiset> || is_a<T, std::unordered_set>;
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
// It is read from a string too, so it can be the key of an object.
template <class T>
concept TextKey =
    !HasJsonFormat<T> && !std::same_as<T, bool> &&
    (std::same_as<T, std::string> || std::integral<T> || std::is_enum_v<T> || is_a<T, Number>);
// A duration whose unit is a whole number of nanoseconds.
template <class T>
concept Timespan =
    is_a<T, std::chrono::duration> && std::ratio_divide<typename T::period, std::nano>::den == 1;
// A moment of any clock, in such a unit.
template <class T>
concept Moment = is_a<T, std::chrono::time_point> && Timespan<typename T::duration>;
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
  if constexpr (requires(T value) { json_key(value); }) return std::string(json_key(T()));
  if (Nothing<T>) return "null";
  if (std::same_as<T, bool>) return "bool";
  if (std::integral<T>) return "integer";
  if (std::floating_point<T>) return "real";
  if (std::same_as<T, std::string>) return "text";
  if (std::same_as<T, Bytes> || std::same_as<T, Payload>) return "bytes";
  return name_of_class(typeid(T));
}

// The Describe of T.
template <class T>
[[nodiscard]] std::string describe(Schemas& schemas);

// --- Single values -------------------------------------------------------------------------------

// What the program's JsonFormat says.
template <class T>
struct CustomForm {
  static void write(auto& out, const T& value) { out.writer().raw(JsonFormat<T>::write(value)); }
  static void read(auto& in, T& value) { JsonFormat<T>::read(in.reader().raw(), value); }
  static std::string schema(Schemas& /*schemas*/) {
    if constexpr (requires { JsonFormat<T>::kSchema; }) return std::string(JsonFormat<T>::kSchema);
    return kAnySchema;
  }
};

// Null. An empty object is read too, because an empty body stands for one.
template <class T>
struct NothingForm {
  static void write(auto& out, const T& /*value*/) { out.writer().null(); }
  static void read(auto& in, T& /*value*/) {
    if (!in.reader().is_null()) in.reader().begin(Shape::kObject);
  }
  static std::string schema(Schemas& /*schemas*/) { return kNullSchema; }
};

// True or false.
struct BooleanForm {
  static void write(auto& out, bool value) { out.writer().boolean(value); }
  static void read(auto& in, bool& value) { value = in.reader().boolean(); }
  static std::string schema(Schemas& /*schemas*/) { return kBooleanSchema; }
};

// An integer, or an enumeration without names, in the range of Integer.
template <class T, class Integer = T>
struct IntegerForm {
  using Wide = std::conditional_t<std::is_signed_v<Integer>, std::int64_t, std::uint64_t>;
  // NOLINTNEXTLINE(bugprone-signed-char-misuse): it is a number, not a character.
  static constexpr std::int64_t kMin = std::numeric_limits<Integer>::min();
  static constexpr std::uint64_t kMax = std::numeric_limits<Integer>::max();

  static void write(auto& out, T value) { out.writer().integer(static_cast<Wide>(value)); }
  static void read(auto& in, T& value) {
    value = static_cast<T>(static_cast<Wide>(in.reader().integer(kMin, kMax)));
  }
  static std::string schema(Schemas& /*schemas*/) { return integer_schema(kMin, kMax); }
};

// A float or a double.
template <class T>
struct RealForm {
  static void write(auto& out, T value) { out.writer().real(value); }
  static void read(auto& in, T& value) { in.reader().real(value); }
  static std::string schema(Schemas& /*schemas*/) { return kRealSchema; }
};

// The name of an enumerator. A value without one is a string of its number, which is not read.
template <class T>
struct NamedForm {
  static void write(auto& out, T value) {
    for (std::size_t place = 0; place < table().values.size(); ++place) {
      if (table().values[place] == value) return out.writer().text(table().names[place]);
    }
    out.writer().text(std::to_string(+std::to_underlying(value)));
  }
  static void read(auto& in, T& value) {
    value = table().values[in.reader().choice(table().names)];
  }
  static std::string schema(Schemas& /*schemas*/) { return names_schema(table().names); }

 private:
  static constexpr std::size_t kCount =
      std::tuple_size_v<std::decay_t<decltype(json_names(std::declval<T>()))>>;
  struct Table {
    Table() {
      // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): only the type matters.
      for (std::size_t place = 0; const auto& each : json_names(T())) {
        if constexpr (requires { each.second; }) {
          values[place] = each.first;
          names[place++] = each.second;
        } else {
          values[place] = static_cast<T>(place);
          names[place++] = each;
        }
      }
    }
    // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): Table() sets them all.
    std::array<T, kCount> values = {};
    std::array<std::string, kCount> names;
  };
  static const Table& table() {
    static const Table kept;
    return kept;
  }
};

// A string, whatever its bytes.
struct TextForm {
  static void write(auto& out, const std::string& value) { out.writer().text(value); }
  static void read(auto& in, std::string& value) { value = in.reader().text(); }
  static std::string schema(Schemas& /*schemas*/) { return kTextSchema; }
};

// A string in base64: for Bytes, cereal's BinaryData, and a type with only a ValueFormat.
template <class T>
struct BytesForm {
  static void write(auto& out, const T& value) {
    if constexpr (std::same_as<T, Bytes>) {
      out.writer().bytes(value);
    } else if constexpr (is_a<T, cereal::BinaryData>) {
      out.writer().bytes({reinterpret_cast<const std::byte*>(value.data), value.size});
    } else {
      Bytes bytes;
      ValueFormat<T>::write(value, bytes);
      out.writer().bytes(bytes);
    }
  }
  static void read(auto& in, T& value) {
    if constexpr (std::same_as<T, Bytes>) {
      value = in.reader().bytes();
    } else if constexpr (is_a<T, cereal::BinaryData>) {
      in.reader().bytes({reinterpret_cast<std::byte*>(value.data), value.size});
    } else {
      ValueFormat<T>::read(in.reader().bytes(), value);
    }
  }
  static std::string schema(Schemas& /*schemas*/) { return kBytesSchema; }
};

// --- Times ---------------------------------------------------------------------------------------

// Seconds with their unit. cereal's object with a count, which release 0.4 wrote, is read too.
template <class T>
struct DurationForm {
  using Count = T::rep;
  static constexpr std::int64_t kUnit = std::ratio_divide<typename T::period, std::nano>::num;

  static Nanoseconds to_nanoseconds(T value) {
    if constexpr (std::integral<Count>) {
      return Nanoseconds(value.count()) * kUnit;
    } else {
      return nearest_nanoseconds(double{value.count()} * static_cast<double>(kUnit));
    }
  }
  static T from_nanoseconds(Nanoseconds time) {
    if constexpr (std::integral<Count>) {
      const Nanoseconds count = whole_units(time, kUnit, T::min().count(), T::max().count());
      return T(static_cast<Count>(count));
    } else {
      return T(static_cast<Count>(static_cast<double>(time) / static_cast<double>(kUnit)));
    }
  }

  static void write(auto& out, T value) { out.writer().duration(to_nanoseconds(value)); }
  static void read(auto& in, T& value) {
    Count count{};
    value = in.wrapped("count", count) ? T(count) : from_nanoseconds(in.reader().duration());
  }
  static std::string schema(Schemas& /*schemas*/) { return kDurationSchema; }
};

// A date for the system's clock. Other clocks have no dates, so it is the time since their start.
template <class T>
struct MomentForm {
  using Since = DurationForm<typename T::duration>;
  static constexpr bool kIsDate = std::same_as<typename T::clock, std::chrono::system_clock>;

  static void write(auto& out, T value) {
    const Nanoseconds time = Since::to_nanoseconds(value.time_since_epoch());
    kIsDate ? out.writer().date(time) : out.writer().duration(time);
  }
  static void read(auto& in, T& value) {
    typename T::duration since{};
    if (!in.wrapped("time_since_epoch", since)) {
      const std::int64_t unit = std::integral<typename T::rep> ? Since::kUnit : 1;
      since = Since::from_nanoseconds(kIsDate ? in.reader().date(unit) : in.reader().duration());
    }
    value = T(since);
  }
  static std::string schema(Schemas& /*schemas*/) {
    return kIsDate ? kDateSchema : kDurationSchema;
  }
};

// The time since its start. A number of microseconds, which release 0.4 wrote, is read too.
struct LogTimeForm {
  static void write(auto& out, LogTime value) { out.write(value.since_start); }
  static void read(auto& in, LogTime& value) {
    if (!in.reader().is_number()) return in.read(value.since_start);
    Duration::rep count = 0;
    in.read(count);
    value.since_start = Duration(count);
  }
  static std::string schema(Schemas& /*schemas*/) { return kDurationSchema; }
};

// --- Choices -------------------------------------------------------------------------------------

// The value, or null.
template <class T>
struct NullableForm {
  using Value = std::remove_cvref_t<decltype(*std::declval<T&>())>;

  static void write(auto& out, const T& value) { value ? out.write(*value) : out.writer().null(); }
  static void read(auto& in, T& value) {
    value.reset();
    if (in.reader().is_null()) return;
    if constexpr (is_a<T, std::optional>) {
      value.emplace();
    } else {
      value.reset(cereal::access::construct<Value>());
    }
    in.read_new(*value);
  }
  static std::string schema(Schemas& schemas) { return nullable_schema(describe<Value>(schemas)); }
};

// An object whose one key names the alternative.
template <class T>
struct VariantForm;
// It needs the list of the alternatives.
template <class... Kinds>
struct VariantForm<std::variant<Kinds...>> {
  static void write(auto& out, const std::variant<Kinds...>& value) {
    out.writer().begin(Shape::kObject);
    const char* const name = names().at(value.index()).c_str();
    std::visit([&out, name](const auto& chosen) { out.member(name, chosen); }, value);
  }
  static void read(auto& in, std::variant<Kinds...>& value) {
    const std::size_t place = in.reader().enter_choice(names());
    [&]<std::size_t... kPlaces>(std::index_sequence<kPlaces...>) {
      ((place == kPlaces ? in.read_new(value.template emplace<kPlaces>()) : void()), ...);
    }(std::index_sequence_for<Kinds...>());
    in.reader().leave();
  }
  static std::string schema(Schemas& schemas) {
    return choice_schema(names(), {describe<Kinds>(schemas)...});
  }
  static const std::vector<std::string>& names() {
    static const std::vector<std::string> kept = distinct_names({name_of<Kinds>()...});
    return kept;
  }
};

// An object with the one key "value" or "error".
template <class T>
struct ExpectedForm {
  static constexpr bool kIsVoid = std::is_void_v<typename T::value_type>;
  using Value = std::conditional_t<kIsVoid, std::monostate, typename T::value_type>;

  static void write(auto& out, const T& result) {
    out.writer().begin(Shape::kObject);
    if (!result.has_value()) return out.member("error", result.error());
    if constexpr (kIsVoid) {
      out.member("value", Value());
    } else {
      out.member("value", *result);
    }
  }
  static void read(auto& in, T& result) {
    if (in.reader().enter_choice(names()) == 1) {
      result = T(std::unexpect);
      in.read_new(result.error());
    } else if constexpr (kIsVoid) {
      result = T();
      Value nothing;
      in.read(nothing);
    } else {
      result = T();
      in.read_new(*result);
    }
    in.reader().leave();
  }
  static std::string schema(Schemas& schemas) {
    return choice_schema(names(),
                         {describe<Value>(schemas), describe<typename T::error_type>(schemas)});
  }

 private:
  static std::array<std::string, 2> names() { return {"value", "error"}; }
};

// --- Containers ----------------------------------------------------------------------------------

// An array. The container grows only as its elements are really read.
template <class T>
struct SequenceForm {
  using Element = T::value_type;

  static void write(auto& out, const T& elements) {
    out.writer().begin(Shape::kArray);
    for (const Element& element : elements) out.member(nullptr, element);
  }
  static void read(auto& in, T& elements) {
    elements.clear();
    for (in.reader().begin(Shape::kArray); in.reader().left() > 0; in.reader().leave()) {
      (void)in.reader().enter(nullptr);
      if constexpr (!std::same_as<Element, bool> && requires { elements.back(); }) {
        in.read_new(elements.emplace_back());
      } else {
        auto element = Element();
        in.read_new(element);
        elements.insert(elements.end(), std::move(element));
      }
    }
  }
  static std::string schema(Schemas& schemas) { return array_schema(describe<Element>(schemas)); }
};

// An array of a fixed length.
template <class T>
struct ArrayForm {
  using Element = std::remove_reference_t<decltype(std::declval<T&>()[0])>;

  static void write(auto& out, const T& elements) {
    out.writer().begin(Shape::kArray);
    for (const auto& element : elements) out.member(nullptr, element);
  }
  static void read(auto& in, T& elements) {
    in.reader().begin(Shape::kArray);
    for (auto& element : elements) in.member(nullptr, element);
  }
  static std::string schema(Schemas& schemas) {
    constexpr std::size_t kLength = decltype(std::span(std::declval<T&>()))::extent;
    return array_schema(describe<Element>(schemas), kLength);
  }
};

// An array with one element for each part of a pair or a tuple.
template <class T>
struct TupleForm;
// It needs the list of the parts.
template <template <class...> class Tuple, class... Parts>
struct TupleForm<Tuple<Parts...>> {
  static void write(auto& out, const Tuple<Parts...>& value) {
    out.writer().begin(Shape::kArray);
    std::apply([&](const auto&... each) { (out.member(nullptr, each), ...); }, value);
  }
  static void read(auto& in, Tuple<Parts...>& value) {
    in.reader().begin(Shape::kArray);
    std::apply([&](auto&... each) { (in.member(nullptr, each), ...); }, value);
  }
  static std::string schema([[maybe_unused]] Schemas& schemas) {
    return tuple_schema({describe<Parts>(schemas)...});
  }
};

// An object if the keys can be strings, and otherwise an array of pairs. That is always read.
template <class T>
struct MapForm {
  using Key = T::key_type;
  using Value = T::mapped_type;

  static void write(auto& out, const T& map) {
    out.writer().begin(TextKey<Key> ? Shape::kObject : Shape::kArray);
    for (const auto& item : map) {
      if constexpr (TextKey<Key>) {
        write_member(out, item);
      } else {
        out.member(nullptr, item);
      }
    }
  }
  static void read(auto& in, T& map) {
    Reader& reader = in.reader();
    map.clear();
    const bool has_keys = TextKey<Key> && !reader.is_array();
    for (reader.begin(has_keys ? Shape::kObject : Shape::kArray); reader.left() > 0;) {
      // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): the next line sets it.
      auto key = Key();
      reader.enter_item([&] { in.read_new(key); });
      const auto [item, is_new] = map.try_emplace(std::move(key));
      if (!is_new) Reader::refuse("this key comes twice");
      (void)reader.enter(nullptr);
      in.read_new(item->second);
      reader.leave();
      reader.leave();
    }
  }
  static std::string schema(Schemas& schemas) {
    if constexpr (TextKey<Key>) return map_schema(describe<Value>(schemas));
    return array_schema(tuple_schema({describe<Key>(schemas), describe<Value>(schemas)}));
  }

 private:
  static void write_member(auto& out, const auto& item) {
    out.writer().enter_key([&] { out.write(item.first); });
    out.write(item.second);
    out.writer().leave();
  }
};

// --- The choice of a form ------------------------------------------------------------------------

// For a class with cereal's functions. It needs the archives.
template <class T>
struct ClassForm;

// Only the type of its result matters.
template <class T>
consteval auto form_of() {
  if constexpr (HasJsonFormat<T>) {
    return CustomForm<T>();
  } else if constexpr (Nothing<T>) {
    return NothingForm<T>();
  } else if constexpr (std::same_as<T, bool>) {
    return BooleanForm();
  } else if constexpr (std::integral<T>) {
    return IntegerForm<T>();
  } else if constexpr (std::floating_point<T>) {
    return RealForm<T>();
  } else if constexpr (NamedEnum<T>) {
    return NamedForm<T>();
  } else if constexpr (std::is_enum_v<T>) {
    return IntegerForm<T, std::underlying_type_t<T>>();
  } else if constexpr (std::same_as<T, std::string>) {
    return TextForm();
  } else if constexpr (std::same_as<T, Bytes> || is_a<T, cereal::BinaryData>) {
    return BytesForm<T>();
  } else if constexpr (Timespan<T>) {
    return DurationForm<T>();
  } else if constexpr (Moment<T>) {
    return MomentForm<T>();
  } else if constexpr (std::same_as<T, LogTime>) {
    return LogTimeForm();
  } else if constexpr (Nullable<T>) {
    return NullableForm<T>();
  } else if constexpr (is_a<T, std::variant>) {
    return VariantForm<T>();
  } else if constexpr (is_a<T, std::expected>) {
    return ExpectedForm<T>();
  } else if constexpr (Sequence<T>) {
    return SequenceForm<T>();
  } else if constexpr (is_array<T>) {
    return ArrayForm<T>();
  } else if constexpr (is_a<T, std::pair> || is_a<T, std::tuple>) {
    return TupleForm<T>();
  } else if constexpr (Map<T>) {
    return MapForm<T>();
  } else if constexpr (UsesValueFormat<T>) {
    check_plain_bytes<T>();
    return BytesForm<T>();
  } else {
    return ClassForm<T>();
  }
}

// The form of T.
template <class T>
using Form = decltype(form_of<std::remove_cvref_t<T>>());

template <class T>
std::string describe(Schemas& schemas) {
  return Form<T>::schema(schemas);
}

}  // namespace synod::json
