#include "calculator.hpp"

#include <array>
#include <bit>
#include <charconv>
#include <cmath>

namespace calculator {

std::string_view to_string(Refusal refusal) {
  const auto names = json_names(refusal);
  const auto place = static_cast<std::size_t>(refusal);
  return place < names.size() ? names[place] : "unknown";
}

std::string to_text(double value) {
  std::array<char, 32> digits;
  const auto written = std::to_chars(digits.data(), digits.data() + digits.size(), value);
  return std::string(digits.data(), written.ptr);
}

Result Calculator::apply(const synod::ApplyContext& context, const Operation& operation) {
  skip(context.round);
  if (const synod::RoundNum last = operation.last_round(); last != synod::RoundNum::max()) {
    if (last < round_) return {value_, round_, Refusal::kExpired};
    if (last.above(round_) > kRememberedRounds) return {value_, round_, Refusal::kTooFarAhead};
  }
  if (const Result* const first = remembered_.find(operation.own_id())) return *first;
  double value = value_;
  const Refusal refusal = calculate(operation, value);
  if (refusal == Refusal::kNone) {
    value_ = value;
    ++operations_;
  }
  const Result result{value_, context.round, refusal};
  const std::uint64_t what = std::bit_cast<std::uint64_t>(result.value) ^
                             synod::mix(result.round.value() ^ synod::hash_of(context.id));
  history_ = synod::mix(history_ ^ what ^ static_cast<std::uint64_t>(result.refusal));
  if (!operation.own_id().is_nil()) remembered_.add(operation.own_id(), result);
  return result;
}

void Calculator::skip(synod::RoundNum round) {
  round_ = round;
  remembered_.forget_old(round);
}

Refusal Calculator::calculate(const Operation& operation, double& value) const {
  const double operand = operation.operand();
  if (!std::isfinite(operand)) return Refusal::kOperandNotFinite;
  switch (operation.kind()) {
    case OperationKind::kAdd:
      value += operand;
      break;
    case OperationKind::kSub:
      value -= operand;
      break;
    case OperationKind::kMul:
      value *= operand;
      break;
    case OperationKind::kDiv:
      if (operand == 0.0) return Refusal::kDivisionByZero;
      value /= operand;
      break;
  }
  return std::isfinite(value) ? Refusal::kNone : Refusal::kResultNotFinite;
}

std::vector<synod::Component*> Calculator::components() {
  std::vector<synod::Component*> pointers;
  for (const auto& component : components_) pointers.push_back(component.get());
  return pointers;
}

std::uint64_t Calculator::digest() const {
  return synod::mix(history_ ^ synod::mix(round_.value()));
}

}  // namespace calculator
