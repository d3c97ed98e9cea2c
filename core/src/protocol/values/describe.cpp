// Messages, records and entries as one line each.
#include <array>

#include <synod/fields.hpp>
#include <synod/replica.hpp>

#include "protocol/values/text.hpp"

namespace synod {
namespace {

// A struct in one line, from the list of its fields; synod/fields.hpp has the rules.
class Line {
 public:
  template <Listed Struct>
  explicit Line(const Struct& value) {
    const Struct blank{};
    add_each(Struct::fields(value), Struct::fields(blank));
  }
  [[nodiscard]] std::string take() { return std::move(line_); }

 private:
  template <class... Fields>
  void add_each(const std::tuple<Fields...>& fields, const std::tuple<Fields...>& blank) {
    [&]<std::size_t... kAt>(std::index_sequence<kAt...>) {
      (add(std::get<kAt>(fields), std::get<kAt>(blank)), ...);
    }(std::index_sequence_for<Fields...>());
  }
  template <std::size_t kSize>
  void add(const char (&words)[kSize], const char (& /*same*/)[kSize]) {
    if (line_.empty()) {
      line_ = words;
    } else {
      words_ = words;
    }
  }
  template <class Field>
  void add(const Field& field, const Field& blank) {
    const std::string text = of(field);
    const std::string_view words = std::exchange(words_, {});
    if (words.empty()) {
      if (!text.empty() && !needs_words(field)) line_ += (line_.empty() ? "" : " ") + text;
      return;
    }
    const std::size_t bar = words.find('|');
    if (is_blank(field, blank)) {
      if (bar != words.npos) line_ += words.substr(0, bar);
      return;
    }
    const std::string_view said = bar != words.npos ? words.substr(bar + 1) : words;
    const std::size_t place = said.find("{}");
    line_ += said.substr(0, place);
    if (place == said.npos) return;
    line_ += line_.ends_with("..") ? text.substr(1) : text;  // As in r7..9.
    line_ += said.substr(place + 2);
  }

  template <class Field>
  static bool is_blank(const Field& field, const Field& blank) {
    return field == blank;
  }
  template <class Tag>
  static bool is_blank(const Number<Tag>&, const Number<Tag>&) {
    return false;  // Round 0 is worth printing.
  }
  static bool is_blank(bool field, bool /*blank*/) { return !field; }
  template <class Field>
  static bool needs_words(const Field&) {
    return std::is_arithmetic_v<Field> || std::is_same_v<Field, Duration>;
  }

  static std::string of(std::uint64_t value) { return std::to_string(value); }
  static std::string of(Duration value) { return text::duration(value); }
  static std::string of(const std::string& value) { return value; }
  static std::string of(const Payload& value) { return std::to_string(value.size()) + "b"; }
  static std::string of(RoundNum value) { return text::round(value); }
  static std::string of(Version value) { return to_string(value); }
  static std::string of(StateHealth value) { return to_string(value); }
  static std::string of(protocol::SkipStance value) {
    constexpr std::array kNames = {"failed", "behind", "applied", "pledged", "never"};
    return kNames.at(static_cast<std::size_t>(value));
  }
  static std::string of(NodeId value) { return to_string(value); }
  static std::string of(Incarnation value) { return to_string(value); }
  static std::string of(const CoordNum& value) { return text::coord(value); }
  static std::string of(const EntryId& value) { return text::id(value); }
  static std::string of(const Entry& value) { return text::entry(value); }
  static std::string of(const GenesisMap& value) {
    return (value.is_complete() ? "{" : "terms {") + text::genesis(value) + "}";
  }
  template <Listed Struct>
  static std::string of(const Struct& value) {
    return "[" + Line(value).take() + "]";
  }
  template <class Item>
  static std::string of(const std::optional<Item>& item) {
    return item ? of(*item) : "";
  }
  template <std::ranges::range Items>
  static std::string of(const Items& items) {
    const std::string text = text::listed(items, [](const auto& item) { return of(item); });
    return text.substr(text.empty() ? 0 : 1);
  }

  std::string line_;
  std::string_view words_;  // Those of the next field.
};

}  // namespace

std::string describe(const Message& message) {
  return std::visit([](const auto& each) { return Line(each).take(); }, message);
}

std::string describe(const Record& record) {
  return std::visit([](const auto& each) { return Line(each).take(); }, record);
}

std::string describe(const Entry& entry) { return text::entry(entry); }

}  // namespace synod
