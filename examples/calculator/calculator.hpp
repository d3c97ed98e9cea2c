// File: calculator.hpp
//
// The replicated state machine of the example: one number, and a fingerprint of the operations that
// were applied to it. Deterministic, like every state: no clock, no random numbers, IEEE doubles.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <cereal/types/common.hpp>
#include <synod/hash.hpp>
#include <synod/state.hpp>
#include <synod/types.hpp>

#include "remembered.hpp"

namespace calculator {

enum class OperationKind : std::uint8_t { kAdd = 0, kSub = 1, kMul = 2, kDiv = 3 };
constexpr std::array<std::string_view, 4> json_names(OperationKind /*kind*/) {
  return {"add", "sub", "mul", "div"};
}

// What is appended to the log.
class Operation {
 public:
  Operation() = default;
  Operation(OperationKind kind, double operand, OperationId id = {},
            synod::RoundNum last_round = synod::RoundNum::max())
      : kind_(kind), operand_(operand), id_(id), last_round_(last_round) {}

  [[nodiscard]] OperationKind kind() const { return kind_; }
  [[nodiscard]] double operand() const { return operand_; }
  // What `id=` and `before=` said.
  [[nodiscard]] const OperationId& own_id() const { return id_; }
  [[nodiscard]] synod::RoundNum last_round() const { return last_round_; }
  // Whether it has neither an id nor a last round.
  [[nodiscard]] bool is_plain() const {
    return id_.is_nil() && last_round_ == synod::RoundNum::max();
  }

  template <class Archive>
  void save(Archive& archive) const {
    check_kind();
    archive(cereal::make_nvp("kind", kind_), cereal::make_nvp("operand", operand_));
    if (!is_plain()) archive(cereal::make_nvp("id", id_));
    if (last_round_ != synod::RoundNum::max()) archive(cereal::make_nvp("last_round", last_round_));
  }
  template <class Archive>
  void load(Archive& archive) {
    archive(cereal::make_nvp("kind", kind_), cereal::make_nvp("operand", operand_));
    check_kind();
    if (archive.left() > 0) archive(cereal::make_nvp("id", id_));
    if (archive.left() > 0) archive(cereal::make_nvp("last_round", last_round_));
  }

 private:
  // So a node refuses a client that sends it, and no such entry gets into the log.
  void check_kind() const {
    if (kind_ > OperationKind::kDiv) {
      throw std::invalid_argument("an operation of an unknown kind: this program is too old");
    }
  }

  OperationKind kind_ = OperationKind::kAdd;
  double operand_ = 0.0;
  OperationId id_;
  synod::RoundNum last_round_ = synod::RoundNum::max();
};

// Why an operation was refused; the value is then as it was.
enum class Refusal : std::uint8_t {
  kNone = 0,
  kDivisionByZero = 1,
  kOperandNotFinite = 2,
  kResultNotFinite = 3,
  kExpired = 4,      // Its last round has passed.
  kTooFarAhead = 5,  // Its id would be forgotten before its last round.
};
[[nodiscard]] std::string_view to_string(Refusal refusal);
constexpr std::array<std::string_view, 6> json_names(Refusal /*refusal*/) {
  return {"none",    "division-by-zero", "operand-not-finite", "result-not-finite",
          "expired", "too-far-ahead"};
}

// What an operation came to: the same for its first request and for each repeat.
struct Result {
  double value = 0.0;     // Of the calculator, after the operation.
  synod::RoundNum round;  // In which it took effect, or was refused.
  Refusal refusal = Refusal::kNone;

  friend bool operator==(const Result&, const Result&) = default;
  // Kept by the cluster for a client that asks again.
  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(value), CEREAL_NVP(round), CEREAL_NVP(refusal));
  }
};

// What a client asks, and what the state says of itself then.
struct Look {
  template <class Archive>
  void serialize(Archive& /*archive*/) {}
};
struct Reading {
  double value = 0.0;
  synod::RoundNum round;
  std::uint64_t operations = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(value), CEREAL_NVP(round), CEREAL_NVP(operations));
  }
};

// The members, the window and the leases, as far as this build has them. A program that knows its
// decorations has them as plain members: `auto components() { return std::tie(members, leases); }`.
[[nodiscard]] std::vector<std::unique_ptr<synod::Component>> make_components();

class Calculator {
 public:
  using Entry = Operation;
  using Outcome = Result;
  using Query = Look;

  // --- synod::State ---
  Result apply(const synod::ApplyContext& context, const Operation& operation);
  void skip(synod::RoundNum round);
  [[nodiscard]] std::uint64_t digest() const;
  [[nodiscard]] std::vector<synod::Component*> components();

  // The value, the round that it is of, and how many operations changed it, ever.
  [[nodiscard]] Reading answer(const Look& /*query*/) const {
    return {value_, round_, operations_};
  }

  template <class Archive>
  void save(Archive& archive) const {
    archive(remembered_.empty() ? kFormat : kFormatWithIds, value_, round_, operations_, history_);
    if (!remembered_.empty()) archive(remembered_);
  }
  template <class Archive>
  void load(Archive& archive) {
    std::uint8_t format = 0;
    archive(format);
    if (format < kFormatOf01 || format > kFormatWithIds) {
      throw cereal::Exception("the snapshot is of another version of the calculator");
    }
    if (std::uint64_t remembered_rounds = 0; format == kFormatOf01) archive(remembered_rounds);
    archive(value_, round_, operations_, history_);
    if (format != kFormat) archive(remembered_);
  }

 private:
  static constexpr std::uint8_t kFormatOf01 = 1;
  static constexpr std::uint8_t kFormat = 2;
  static constexpr std::uint8_t kFormatWithIds = 3;

  [[nodiscard]] Refusal calculate(const Operation& operation, double& value) const;

  double value_ = 0.0;
  synod::RoundNum round_;
  std::uint64_t operations_ = 0;
  std::uint64_t history_ = 0;  // A fingerprint of all results so far.
  Remembered<Result> remembered_;
  std::vector<std::unique_ptr<synod::Component>> components_ = make_components();
};

// The shortest decimal that reads back as the same double.
[[nodiscard]] std::string to_text(double value);

}  // namespace calculator
