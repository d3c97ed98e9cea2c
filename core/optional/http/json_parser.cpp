// Collects the tokens of a Reader with simdjson. Its On-Demand API leaves a number as it is spelt,
// and only the type of the field tells what that means (ADR 111).
#include <algorithm>
#include <new>

#include <absl/strings/ascii.h>
#include <absl/strings/strip.h>

// The classes of this API are inline, and have more members in a build without optimisation. So
// they get symbols of their own, or the linker could mix them with those of a program.
#define ondemand synod_ondemand  // NOLINT(readability-identifier-naming): simdjson chose it.
#include <simdjson.h>
#undef ondemand

#include <synod/http/detail/json_text.hpp>
#include <synod/text.hpp>

#include "http/json_stand_ins.hpp"

namespace synod::json {
namespace {

// simdjson's own check has one error for a wrong spelling and for a number that no double holds.
bool is_json_number(absl::string_view rest) {
  const auto take = [&rest](absl::string_view word) { return absl::ConsumePrefix(&rest, word); };
  const auto take_digits = [&rest] {
    const auto digits = std::ranges::find_if_not(rest, absl::ascii_isdigit) - rest.begin();
    rest.remove_prefix(digits);
    return digits > 0;
  };
  take("-");
  if (!(take("0") || take_digits()) || (take(".") && !take_digits())) return false;
  if (!take("e") && !take("E")) return rest.empty();
  if (!take("+")) take("-");
  return take_digits() && rest.empty();
}

}  // namespace

// Each text has its own, so that no thread keeps the memory of its largest text.
class Reader::Parser {
 public:
  // simdjson reads beyond the end, so it needs a copy with padding. The copy is in brackets,
  // because simdjson does not take a single string, number or word as a value.
  Parser(Reader& reader, std::string_view text) : tokens_(reader.tokens_), texts_(reader.texts_) {
    padded_.reserve(text.size() + 2 + simdjson::SIMDJSON_PADDING);
    padded_.append("[").append(text).append("]").append(simdjson::SIMDJSON_PADDING, ' ');
    texts_.reserve(padded_.size());
  }

  void whole_text() {
    const std::size_t size = padded_.size() - simdjson::SIMDJSON_PADDING;
    const auto error = parser_.iterate(padded_.data(), size, padded_.size()).get(document_);
    if (error == simdjson::MEMALLOC) throw std::bad_alloc();
    if (error) refuse(std::string("this is not JSON: ") + simdjson::error_message(error));
    for (auto element : checked(document_.get_array())) {
      require(tokens_.empty());
      add_value(checked(element), 0);
    }
    require(!tokens_.empty() && document_.current_location().error() == simdjson::OUT_OF_BOUNDS);
  }

 private:
  using Value = simdjson::synod_ondemand::value;
  using Type = simdjson::synod_ondemand::json_type;

  void add_value(Value value, std::size_t depth) {
    const Type type = checked(value.type());
    if (type == Type::string) return add_string(checked(value.get_raw_json_string()));
    if (type != Type::object && type != Type::array) return add_word(value.raw_json_token());
    if (depth == kDepthMax)
      refuse("the JSON has more than " + std::to_string(kDepthMax) + " levels");
    const std::size_t place = tokens_.size();
    tokens_.push_back({type == Type::object ? Kind::kObject : Kind::kArray});
    if (type == Type::object) {
      for (auto member : checked(value.get_object())) {
        add_string(checked(member.key()));
        add_value(checked(member.value()), depth + 1);
        ++tokens_[place].size;
      }
    } else {
      for (auto element : checked(value.get_array())) {
        add_value(checked(element), depth + 1);
        ++tokens_[place].size;
      }
    }
    tokens_[place].at = static_cast<std::uint32_t>(tokens_.size());
  }

  void add_word(std::string_view word) {
    word = word.substr(0, word.find_last_not_of(" \t\n\r") + 1);
    if (word == "null") return tokens_.push_back({Kind::kNull});
    if (word == "true") return tokens_.push_back({Kind::kTrue});
    if (word == "false") return tokens_.push_back({Kind::kFalse});
    require(is_json_number({word.data(), word.size()}));
    const std::size_t first = texts_.size();
    texts_ += word;
    add_text(Kind::kNumber, first);
  }

  // No string grows when it is unescaped, so the size of `padded_` holds all with their padding.
  void add_string(simdjson::synod_ondemand::raw_json_string escaped) {
    const std::size_t first = texts_.size();
    simdjson::error_code error = simdjson::SUCCESS;
    texts_.resize_and_overwrite(padded_.size(), [&](char* all, std::size_t /*size*/) {
      auto* to = reinterpret_cast<std::uint8_t*>(all + first);
      std::string_view text;
      error = parser_.unescape(escaped, to).get(text);
      return first + text.size();
    });
    if (error) fail_at(escaped.raw());
    replace_stand_ins(texts_, first);
    add_text(Kind::kString, first);
  }

  void add_text(Kind kind, std::size_t first) {
    tokens_.push_back({kind, false, static_cast<std::uint32_t>(first),
                       static_cast<std::uint32_t>(texts_.size() - first)});
  }

  template <class T>
  T checked(simdjson::simdjson_result<T> result) {
    require(result.error() == simdjson::SUCCESS);
    return std::move(result).value_unsafe();
  }

  void require(bool is_right) {
    if (is_right) return;
    const auto place = document_.current_location();
    fail_at(place.error() ? &padded_.back() : place.value_unsafe());
  }

  [[noreturn]] void fail_at(const char* place) const {
    place = std::min(place, &padded_.back() - simdjson::SIMDJSON_PADDING);
    refuse("this is not JSON: the first mistake is near byte " +
           std::to_string(place - padded_.data()));
  }

  std::vector<Token>& tokens_;
  std::string& texts_;
  std::string padded_;
  simdjson::synod_ondemand::parser parser_;
  simdjson::synod_ondemand::document document_;
};

void Reader::parse(std::string_view text) {
  tokens_.reserve(16);
  levels_.reserve(4);
  Parser(*this, without_byte_order_mark(text)).whole_text();
  levels_.emplace_back();
}

}  // namespace synod::json
