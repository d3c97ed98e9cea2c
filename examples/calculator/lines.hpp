// File: lines.hpp
//
// The language of the clients' port, which `nc` speaks too: one line asks, one line answers.
//
//   add X | sub X | mul X | div X (also + - * /)  [as=SESSION.NUMBER] [certain] [within=500ms]
//                                                 [id=UUID] [before=ROUND]
//   value [stale | lease] [within=500ms]      session      end SESSION      status      help
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <synod/request_options.hpp>
#include <synod/types.hpp>

#include "calculator.hpp"

namespace calculator {

struct Calculation {
  OperationKind kind = OperationKind::kAdd;
  double operand = 0.0;  // Perhaps not finite: the nodes refuse that.
  // Its place in a session; nothing: the client will not repeat it. With a higher number the client
  // asks no more for the lower ones.
  std::optional<synod::SessionEntry> as;
  bool certain = false;                              // No answer before it is certain.
  synod::Duration within = synod::Duration::zero();  // Zero: as long as the node likes.
  OperationId id = {};                               // Nil: none.
  synod::RoundNum before = synod::RoundNum::max();   // The last round in which it may take effect.

  [[nodiscard]] Operation operation() const { return {kind, operand, id, before}; }
};
struct Value {
  synod::Consistency consistency = synod::kLinearizable;
  synod::Duration within = synod::Duration::zero();
};
// Opens a session, for operations that may have to be repeated.
struct Session {};
struct End {
  synod::SessionId session;
};
struct Status {};
struct Help {};
// The line was not understood; why, as a sentence that repeats nothing of it.
struct NotUnderstood {
  std::string reason;
};

using Request = std::variant<Calculation, Value, Session, End, Status, Help, NotUnderstood>;

// Reads any bytes whatsoever.
[[nodiscard]] Request parse_request(std::string_view line);
// The word that asks for it.
[[nodiscard]] std::string_view to_string(OperationKind kind);
// Whether a request may begin with `word`.
[[nodiscard]] bool is_verb(std::string_view word);
// The words that the last one of `line`, which may be empty, could become.
[[nodiscard]] std::vector<std::string_view> completions(std::string_view line);
// What synod::parse_duration() reads, such as "500ms": positive, and a day at the most.
[[nodiscard]] std::optional<synod::Duration> parse_duration(std::string_view text);
// Decimal digits alone.
[[nodiscard]] std::optional<std::uint64_t> parse_number(std::string_view text);
// What `help` answers.
[[nodiscard]] std::string_view help_line();

// Cuts what arrives into lines, in bounded memory: of a line that is too long nothing is kept.
class LineBuffer {
 public:
  struct Line {
    std::string text;  // Without its end, "\n" or "\r\n".
    bool too_long = false;
  };

  explicit LineBuffer(std::size_t line_bytes_max) : line_bytes_max_(line_bytes_max) {}

  void add(std::string_view bytes);
  // The next complete line.
  [[nodiscard]] std::optional<Line> next();
  // At the end of the input: what is left without an end of line.
  [[nodiscard]] std::optional<Line> rest();

 private:
  [[nodiscard]] Line cut(std::size_t length);

  std::size_t line_bytes_max_;
  std::string waiting_;
  std::size_t begin_ = 0;  // Of the next line, in waiting_.
  bool too_long_ = false;  // The line under way has lost its beginning.
};

}  // namespace calculator
