#include "lines.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <utility>
#include <vector>

#include <synod/duration.hpp>
#include <synod/text.hpp>

namespace calculator {
namespace {

// More words than any request has.
constexpr std::size_t kWordsMax = 8;
constexpr std::chrono::hours kDurationMax(24);

struct Verb {
  std::string_view word;
  OperationKind kind;
};
constexpr std::array<Verb, 8> kOperations{{{"add", OperationKind::kAdd},
                                           {"sub", OperationKind::kSub},
                                           {"mul", OperationKind::kMul},
                                           {"div", OperationKind::kDiv},
                                           {"+", OperationKind::kAdd},
                                           {"-", OperationKind::kSub},
                                           {"*", OperationKind::kMul},
                                           {"/", OperationKind::kDiv}}};

constexpr std::string_view kOtherVerbs = "value session end status help";
constexpr std::string_view kAdminVerbs =
    "leader snapshot verify members member window leases lease";

bool is_among(std::string_view words, std::string_view word) {
  return std::ranges::contains(synod::split_words(words), word);
}

std::optional<OperationKind> operation_of(std::string_view word) {
  for (const Verb& verb : kOperations) {
    if (verb.word == word) return verb.kind;
  }
  return std::nullopt;
}

// Empty where it went well, else what is wrong.
std::string read_operand(std::string_view text, double& operand) {
  if (text.size() > 1 && text[0] == '+' && text[1] != '-' && text[1] != '+') text.remove_prefix(1);
  const auto read = std::from_chars(text.data(), text.data() + text.size(), operand);
  if (read.ptr != text.data() + text.size() || read.ec == std::errc::invalid_argument) {
    return "the operand is not a number";
  }
  return read.ec == std::errc() ? std::string() : "the operand is out of the range of a double";
}

// Reads `word`, an option of `calculation`.
std::string read_option(std::string_view word, Calculation& calculation) {
  const std::size_t equals = word.find('=');
  const std::string_view name = word.substr(0, equals);
  const std::string_view text = equals == std::string_view::npos ? "" : word.substr(equals + 1);
  if (name == "as") {
    const std::size_t dot = text.find('.');
    synod::SessionId session;
    const std::optional<std::uint64_t> number =
        dot == std::string_view::npos ? std::nullopt : parse_number(text.substr(dot + 1));
    if (!synod::parse_session_id(text.substr(0, dot), session) || number.value_or(0) == 0) {
      return "as= needs SESSION.NUMBER: the session from the answer to `session`, a number from 1";
    }
    calculation.as = {session, *number, *number};
    return {};
  }
  if (name == "id") {
    calculation.id = parse_operation_id(text).value_or(OperationId());
    return calculation.id.is_nil() ? "id= needs a UUID" : "";
  }
  if (name == "before") {
    const std::optional<std::uint64_t> round = parse_number(text);
    calculation.before = synod::RoundNum(round.value_or(0));
    return round.has_value() ? "" : "before= needs the number of a round";
  }
  if (word == "certain") {
    calculation.certain = true;
    return {};
  }
  if (name == "within") {
    const std::optional<synod::Duration> within = parse_duration(text);
    if (!within.has_value()) return "within= needs a time like 500ms or 5s";
    calculation.within = *within;
    return {};
  }
  return "unknown option: the options are as=, certain, within=, id= and before=";
}

Request parse_calculation(OperationKind kind, const std::vector<std::string_view>& words) {
  Calculation calculation;
  calculation.kind = kind;
  if (words.size() < 2) return NotUnderstood{"the operand is missing"};
  std::string wrong = read_operand(words[1], calculation.operand);
  for (std::size_t at = 2; at < words.size() && wrong.empty(); ++at) {
    wrong = read_option(words[at], calculation);
  }
  if (!wrong.empty()) return NotUnderstood{std::move(wrong)};
  return calculation;
}

Request parse_value(const std::vector<std::string_view>& words) {
  Value value;
  for (std::size_t at = 1; at < words.size(); ++at) {
    Calculation options;
    const bool is_kind = words[at] == "stale" || words[at] == "lease";
    const synod::Consistency kind = words[at] == "stale" ? synod::kStale : synod::kByLease;
    if (is_kind && (value.consistency == synod::kLinearizable || value.consistency == kind)) {
      value.consistency = kind;
    } else if (words[at].starts_with("within=") && read_option(words[at], options).empty()) {
      value.within = options.within;
    } else {
      return NotUnderstood{"the options of value are stale or lease, and a time like within=500ms"};
    }
  }
  return value;
}

}  // namespace

std::string_view to_string(OperationKind kind) {
  return kOperations[static_cast<std::size_t>(kind) % 4].word;
}

std::string_view help_line() {
  return "help add X, sub X, mul X, div X (or + - * /) with as=SESSION.NUMBER certain "
         "within=500ms; value [stale|lease] [within=500ms]; session; end SESSION; status; help";
}

bool is_verb(std::string_view word) { return operation_of(word) || is_among(kOtherVerbs, word); }

std::vector<std::string_view> completions(std::string_view line) {
  std::vector<std::string_view> typed = synod::split_words(line);
  if (typed.empty() || line.ends_with(' ')) typed.emplace_back();
  std::vector<std::string_view> found;
  const auto offer = [&](std::string_view words) {
    for (const std::string_view word : synod::split_words(words)) {
      if (word.starts_with(typed.back())) found.push_back(word);
    }
  };
  if (typed.size() == 1) {
    offer("add sub mul div");
    offer(kOtherVerbs);
  }
  if (typed.size() == 2 && typed.front() == "value") offer("stale lease");
  return found;
}

Request parse_request(std::string_view line) {
  // A file that is sent to the port may begin with a byte order mark.
  line = synod::without_byte_order_mark(line);
  const std::vector<std::string_view> words = synod::split_words(line, kWordsMax + 1);
  if (words.empty()) return NotUnderstood{"the line is empty"};
  const std::optional<OperationKind> kind = operation_of(words[0]);
  if (is_among(kAdminVerbs, words[0]))
    return NotUnderstood{"this is a command of an operator: use `synod --admin`"};
  if (words.size() > kWordsMax) return NotUnderstood{"there are too many words"};
  if (kind.has_value()) return parse_calculation(*kind, words);
  if (words[0] == "value") return parse_value(words);
  if (!is_verb(words[0])) return NotUnderstood{"unknown request: try help"};
  if (words[0] == "end") {
    End end;
    if (words.size() == 2 && synod::parse_session_id(words[1], end.session)) return end;
    return NotUnderstood{"end needs the session from the answer to `session`"};
  }
  if (words.size() > 1) return NotUnderstood{"this request takes no arguments"};
  if (words[0] == "session") return Session{};
  if (words[0] == "status") return Status{};
  return Help{};
}

std::optional<std::uint64_t> parse_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
  if (read.ec != std::errc() || read.ptr != text.data() + text.size()) return std::nullopt;
  return number;
}

std::optional<synod::Duration> parse_duration(std::string_view text) {
  const std::optional<synod::Duration> time = synod::parse_duration(text);
  return time > synod::Duration::zero() && time <= kDurationMax ? time : std::nullopt;
}

void LineBuffer::add(std::string_view bytes) {
  waiting_.erase(0, begin_);
  begin_ = 0;
  if (too_long_) {  // Keeps nothing but the end of the line, when it comes.
    const std::size_t end = bytes.find('\n');
    bytes.remove_prefix(end == std::string_view::npos ? bytes.size() : end);
  }
  waiting_ += bytes;
  if (waiting_.size() > line_bytes_max_ && !waiting_.contains('\n')) {
    too_long_ = true;
    waiting_.clear();
  }
}

std::optional<LineBuffer::Line> LineBuffer::next() {
  const std::size_t end = waiting_.find('\n', begin_);
  if (end == std::string::npos) return std::nullopt;
  Line line = cut(end - begin_);
  ++begin_;
  return line;
}

std::optional<LineBuffer::Line> LineBuffer::rest() {
  if (begin_ == waiting_.size() && !too_long_) return std::nullopt;
  return cut(waiting_.size() - begin_);
}

LineBuffer::Line LineBuffer::cut(std::size_t length) {
  Line line{waiting_.substr(begin_, length), std::exchange(too_long_, false)};
  begin_ += length;
  if (line.text.ends_with('\r')) line.text.pop_back();
  line.too_long = line.too_long || line.text.size() > line_bytes_max_;
  if (line.too_long) line.text.clear();
  return line;
}

}  // namespace calculator
