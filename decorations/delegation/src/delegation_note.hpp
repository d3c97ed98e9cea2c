// File: delegation_note.hpp
//
// The notes that nodes exchange about delegated appends. Each note is a datagram: it may be lost,
// and may come twice or late.
#pragma once

#include <cstdint>
#include <tuple>
#include <variant>
#include <vector>

#include <synod/append.hpp>
#include <synod/entry.hpp>
#include <synod/types.hpp>

namespace synod::delegation {

struct ForwardedEntry {
  Entry entry;
  RoundRange rounds;
  Duration time_left = Duration::zero();

  static auto fields(auto& m) {
    return std::tie(m.entry, m.rounds.first, m.rounds.last, m.time_left);
  }
};

// The nodes that a forward has left, its origin first. Answers go back the same way.
using Path = std::vector<NodeId>;

// Asks to append these entries.
struct Forward {
  Path path;
  std::vector<ForwardedEntry> items;

  static auto fields(auto& m) { return std::tie(m.path, m.items); }
};

enum class AnswerKind : std::uint8_t {
  kWorking,  // An earlier copy is being served.
  kSettled,  // It took effect. The origin may not have heard of the commit.
  kFailed,   // See `error`.
};
constexpr AnswerKind last_of(AnswerKind) { return AnswerKind::kFailed; }

struct Answer {
  EntryId id;
  AnswerKind kind = AnswerKind::kWorking;
  AppendError error;

  // The log has settled that the entry never takes effect, for instance by a skip.
  [[nodiscard]] bool is_closed() const {
    return kind == AnswerKind::kFailed && error.kind == AppendErrorKind::kClosed &&
           error.fate == Fate::kDidNotHappen;
  }
  static auto fields(auto& m) { return std::tie(m.id, m.kind, m.error); }
};
struct Answers {
  Path path;  // Ends with the receiver.
  std::vector<Answer> items;

  static auto fields(auto& m) { return std::tie(m.path, m.items); }
};

using Note = std::variant<Forward, Answers>;

}  // namespace synod::delegation
