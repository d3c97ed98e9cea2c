// File: json_text.hpp
//
// Reads and writes the text of JSON, whatever the type of the value. Not for applications: they use
// synod/json.hpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <typeinfo>
#include <vector>

#include <absl/functional/function_ref.h>
#include <absl/numeric/int128.h>

#include <synod/bytes.hpp>

namespace synod::json {

// Levels of objects and arrays in a text that is read.
inline constexpr std::size_t kDepthMax = 128;
// A double holds every integer up to this one, and the next.
inline constexpr std::int64_t kExactMax = (std::int64_t{1} << 53) - 1;

// It holds any duration, even std::chrono::years::max().
using Nanoseconds = absl::int128;

// What a value has turned out to be while its members are visited.
enum class Shape : std::uint8_t {
  kPlain,   // Nothing yet. A member stands for the value itself.
  kStruct,  // An object, unless a length comes first: that makes it an array.
  kObject,
  kArray,
};

// Each value is written between enter() and leave(), or is the whole text.
class Writer {
 public:
  // Appends to `out`, which must outlive the writer. The text has no line break. Calls throw
  // std::length_error if `out` outgrows `bytes_max`, which it does by at most 100 KiB.
  explicit Writer(std::string& out, std::size_t bytes_max = SIZE_MAX);

  // Begins a member of the current value. One without a name is called value0, value1, and so on.
  void enter(const char* name);
  // Begins a member of an object. `write_key` writes a string or a number.
  void enter_key(absl::FunctionRef<void()> write_key);
  // Ends the member.
  void leave();
  // Ends the whole text.
  void finish() { leave(); }
  // Says what the current value is, before its members.
  void begin(Shape shape) { levels_.back().shape = shape; }
  // For the length of a container with its own functions.
  void length(std::uint64_t elements);

  // Writes null.
  void null() { out_ += "null"; }
  // Writes true or false.
  void boolean(bool value) { out_ += value ? "true" : "false"; }
  // Writes a number, or a string if a double cannot tell the value from its neighbours.
  void integer(std::int64_t value);
  // The same without a sign.
  void integer(std::uint64_t value);
  // Writes a number, or "NaN", "Infinity" or "-Infinity".
  void real(double value);
  // The same, with the few digits that a float needs.
  void real(float value);
  // Writes seconds with their unit, such as "1.5s".
  void duration(Nanoseconds time);
  // Writes a time since 1970 as RFC 3339 does, in UTC.
  void date(Nanoseconds time);
  // Writes a string. A byte that is not UTF-8 becomes a character for private use.
  void text(std::string_view value);
  // Writes a string in base64.
  void bytes(std::span<const std::byte> value);
  // Writes a value that is JSON already.
  void raw(std::string_view value);

 private:
  struct Level {
    Shape shape = Shape::kPlain;
    std::size_t members = 0;
    std::size_t unnamed = 0;
  };

  void separate();
  void make_room(std::size_t bytes);

  std::string& out_;
  std::size_t bytes_max_;
  std::vector<Level> levels_;
};

// Visits a text as Writer has written it. Its calls throw std::runtime_error with what is wrong,
// and path() then tells where.
class Reader {
 public:
  Reader();
  ~Reader();
  Reader(const Reader&) = delete;
  Reader& operator=(const Reader&) = delete;

  // Call this first. It takes memory in proportion to the text.
  void parse(std::string_view text);
  // A JSON Pointer (RFC 6901) to the current value.
  [[nodiscard]] std::string path() const;

  // Goes to a member of the current value, as Writer::enter() names it. Returns false, and stays,
  // if an object lacks it.
  [[nodiscard]] bool enter(const char* name);
  // The member for which enter() has just returned false is required. leave() reports that, unless
  // it finds an unknown member, which is the likelier cause.
  void miss();
  // Goes to the next item of a map: a member of an object, or a pair in an array. `read_key` reads
  // its key as the current value. Then enter() goes to its value.
  void enter_item(absl::FunctionRef<void()> read_key);
  // Goes back. It throws if a member was not visited.
  void leave();
  // The same for the whole text. A second call does nothing.
  void finish();
  // Says what the current value must be, before its members.
  void begin(Shape shape);
  // The counterpart of Writer::length().
  [[nodiscard]] std::uint64_t length();
  // How many members of the current value were not visited yet.
  [[nodiscard]] std::size_t left() const;

  // Whether the current value is null.
  [[nodiscard]] bool is_null() const;
  // Whether it is an object.
  [[nodiscard]] bool is_object() const;
  // Whether it is an array.
  [[nodiscard]] bool is_array() const;
  // Whether it is a number.
  [[nodiscard]] bool is_number() const;
  // Reads true or false.
  [[nodiscard]] bool boolean() const;
  // Reads a whole number in any spelling, also from a string, within these limits.
  [[nodiscard]] absl::int128 integer(std::int64_t min, std::uint64_t max) const;
  // Reads what Writer::real() writes.
  void real(double& value) const;
  // The same for a float.
  void real(float& value) const;
  // Reads numbers with units, such as "1h30m" and "PT1.5S".
  [[nodiscard]] Nanoseconds duration() const;
  // Reads a time of RFC 3339 with any offset, and rounds it down to a multiple of `unit`.
  [[nodiscard]] Nanoseconds date(Nanoseconds unit) const;
  // Reads what Writer::text() writes, or {"base64": …}.
  [[nodiscard]] std::string text() const;
  // Reads a string in base64.
  [[nodiscard]] Bytes bytes() const;
  // The same for a string of exactly this size.
  void bytes(std::span<std::byte> to) const;
  // The current value as JSON.
  [[nodiscard]] std::string raw() const;
  // Reads a string, and returns its place among `names`.
  [[nodiscard]] std::size_t choice(std::span<const std::string> names) const;
  // Goes to the only member of an object, and returns the place of its key among `names`.
  [[nodiscard]] std::size_t enter_choice(std::span<const std::string> names);

  // Throws `why`.
  [[noreturn]] static void refuse(const std::string& why);

 private:
  enum class Kind : std::uint8_t { kNull, kFalse, kTrue, kNumber, kString, kObject, kArray };
  struct Token {
    Kind kind = Kind::kNull;
    bool is_visited = false;  // Only for a key.
    // For an object or an array: the place after its last token, and the number of its members. For
    // a string or a number: its part of `texts_`.
    std::uint32_t at = 0;
    std::uint32_t size = 0;
  };
  struct Level {
    std::size_t place = 0;  // Of the value.
    Shape shape = Shape::kPlain;
    std::size_t next = 0;  // The place of the member that follows the last one visited in order.
    std::size_t visited = 0;
    std::size_t unnamed = 0;
    std::string missing = {};  // The first required member that the object lacks.
  };
  class Parser;

  [[nodiscard]] const Token& token() const;
  [[nodiscard]] bool is_string() const;
  // The text of the current string or number; empty for any other value.
  [[nodiscard]] std::string_view scalar() const;
  [[nodiscard]] std::string_view text_at(std::size_t place) const;
  [[nodiscard]] std::size_t after(std::size_t place) const;
  void enter_member(std::size_t key);
  std::string_view enter_key();
  void write(std::size_t place, Writer& out) const;

  std::vector<Token> tokens_;  // In the order of the text. A key is one too.
  std::string texts_;          // Of all strings and numbers.
  std::vector<Level> levels_;
  std::string absent_;  // The name for which enter() last returned false.
};

// Rounds a time. It throws if that is not finite, or absurdly long.
[[nodiscard]] Nanoseconds nearest_nanoseconds(double time);
// Returns `time` divided by `unit`. It throws unless that is a whole number within the limits.
[[nodiscard]] absl::int128 whole_units(Nanoseconds time, Nanoseconds unit, absl::int128 min,
                                       absl::int128 max);

// What the field without a name at this place is called.
[[nodiscard]] inline std::string name_at(std::size_t place) {
  return "value" + std::to_string(place);
}
// The name of a class without its namespaces. It is empty for a template or any other type.
[[nodiscard]] std::string name_of_class(const std::type_info& type);
// The same, but a template gets one too: Page<jobs::Job> is PageJob.
[[nodiscard]] std::string title_of_class(const std::type_info& type);
// Replaces each name that is empty, or that repeats an earlier one, by its place.
[[nodiscard]] std::vector<std::string> distinct_names(std::vector<std::string> names);

}  // namespace synod::json
