// File: remembered.hpp
//
// The results of the latest operations that brought an id of their own (`id=`), as the clients of
// Synod 0.1 send them. A new program uses sessions instead, and needs none of this.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include <cereal/types/deque.hpp>
#include <synod/state.hpp>

namespace calculator {

struct OperationId {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  [[nodiscard]] bool is_nil() const { return high == 0 && low == 0; }
  friend auto operator<=>(const OperationId&, const OperationId&) = default;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(high), CEREAL_NVP(low));
  }
};

// Reads 32 hexadecimal digits, with or without the dashes of a UUID. Refuses the nil id.
[[nodiscard]] std::optional<OperationId> parse_operation_id(std::string_view text);
// For a client, and in the form that it sends.
[[nodiscard]] std::string random_operation_id();

inline constexpr std::uint64_t kRememberedRounds = 262'144;

// `Result` has a `round`, a `value` and a `refusal`.
template <class Result>
class Remembered {
 public:
  [[nodiscard]] bool empty() const { return by_round_.empty(); }
  [[nodiscard]] const Result* find(const OperationId& id) const {
    const auto found = by_id_.find(id);
    return found != by_id_.end() ? &found->second : nullptr;
  }
  // Requires: the id is not there, and the rounds rise.
  void add(const OperationId& id, const Result& result) {
    by_round_.push_back({id, result});
    by_id_.emplace(id, result);
  }
  // Call this before the entry of `round` takes effect.
  void forget_old(synod::RoundNum round) {
    while (!empty() && by_round_.front().result.round.plus(kRememberedRounds) < round) {
      by_id_.erase(by_round_.front().id);
      by_round_.pop_front();
    }
  }

  template <class Archive>
  void save(Archive& archive) const {
    archive(by_round_);
  }
  template <class Archive>
  void load(Archive& archive) {
    archive(by_round_);
    by_id_.clear();
    for (const Row& row : by_round_) by_id_.emplace(row.id, row.result);
  }

 private:
  struct Row {
    OperationId id;
    Result result;

    template <class Archive>
    void serialize(Archive& archive) {
      archive(id, result.round, result.value, result.refusal);
    }
  };

  std::deque<Row> by_round_;
  std::map<OperationId, Result> by_id_;
};

}  // namespace calculator
