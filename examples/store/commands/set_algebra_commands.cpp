// Unions, intersections and differences of sets and sorted sets.
#include <cmath>

#include "store/commands/shared.hpp"

namespace store {
namespace {

enum class Operation : std::uint8_t { kUnion, kIntersection, kDifference };
using enum Operation;

// A sorted set, or a set whose members all have the score 1.
struct Operand {
  const Set* plain = nullptr;
  const SortedSet* sorted = nullptr;
  double weight = 1;

  std::size_t size() const { return plain != nullptr ? plain->size() : sorted->size(); }
  std::optional<double> find(Text member) const {
    if (plain != nullptr) return plain->contains(member) ? std::optional(weight) : std::nullopt;
    const std::optional<double> score = sorted->find(member);
    return score.has_value() ? std::optional(weight * *score) : std::nullopt;
  }
  // Stops when `visit` returns false.
  bool each(const std::function<bool(Text member, double score)>& visit) const {
    if (plain != nullptr) {
      for (const Set::Element& member : plain->elements()) {
        if (!visit(member.text, weight)) return false;
      }
      return true;
    }
    for (const auto& it : sorted->elements()) {
      if (!visit(it.text, std::isnan(weight * it.value) ? 0 : weight * it.value)) return false;
    }
    return true;
  }
};

struct Formula {
  Operation operation;
  Work& work;
  std::vector<Operand> operands = {};
  std::string aggregate = "sum";

  double merge(double a, double b) const {
    if (aggregate == "sum") return std::isnan(a + b) ? 0 : a + b;
    return aggregate == "min" ? std::min(a, b) : std::max(a, b);
  }

  // Calls `visit` until it returns false. In a union, a member can come several times.
  void evaluate(const std::function<bool(Text member, double score)>& visit) {
    const auto emit = [&](Text member, double score) {
      work.spend(3 * (kStep + member.size()));
      return visit(member, score);
    };
    if (operation != kDifference) std::ranges::stable_sort(operands, {}, &Operand::size);
    if (operation == kUnion) {
      for (const Operand& operand : operands) operand.each(emit);
      return;
    }
    operands[0].each([&](Text member, double score) {
      for (const Operand& other : std::span(operands).subspan(1)) {
        work.spend(kStep + member.size());
        const std::optional<double> found = other.find(member);
        if (found.has_value() == (operation == kDifference)) return true;
        if (found.has_value()) score = merge(score, *found);
      }
      return emit(member, score);
    });
  }
};

Formula formula_of(Database& database, Operation operation, Words keys, bool allows_sorted) {
  Formula formula{operation, database.work()};
  for (const Text key : keys) {
    const Record* record = database.find(key);
    const bool is_sorted = allows_sorted && record != nullptr && record->type() == Type::kSortedSet;
    formula.operands.push_back(is_sorted ? Operand{.sorted = &database.read<SortedSet>(key)}
                                         : Operand{.plain = &database.read<Set>(key)});
  }
  return formula;
}

template <Operation kOperation, bool kStores>
void combine_sets(Call& call) {
  auto result = call.database.replace<Set>(kStores ? call.next() : "");
  formula_of(call.database, kOperation, call.rest(), false).evaluate([&](Text member, double) {
    result->put(member);
    return true;
  });
  kStores ? store_result(call, result) : reply_members(call.reply, *result);
}

Formula take_sorted_operands(Call& call, Operation operation) {
  const std::int64_t count = call.integer();
  call.check(count > 0, "at least 1 input key is needed for");
  return formula_of(call.database, operation, call.next(count), true);
}

void take_formula_option(Call& call, Formula& formula) {
  require(formula.operation != kDifference, kSyntaxError);
  if (call.accept("weights", formula.operands.size())) {
    for (Operand& operand : formula.operands) {
      operand.weight = to_float(call.next(), "ERR weight value is not a float");
    }
    return;
  }
  call.expect("aggregate");
  const std::string& name = formula.aggregate = lower(call.next());
  require(name == "sum" || name == "min" || name == "max", kSyntaxError);
}

template <Operation kOperation, bool kStores>
void combine_sorted(Call& call) {
  auto result = call.database.replace<SortedSet>(kStores ? call.next() : "");
  Formula formula = take_sorted_operands(call, kOperation);
  bool with_scores = false;
  while (call.left() > 0) {
    if (kStores || !call.flag("withscores", with_scores)) take_formula_option(call, formula);
  }
  formula.evaluate([&](Text member, double score) {
    const std::optional<double> earlier = result->find(member);
    result->put(member, earlier.has_value() ? formula.merge(*earlier, score) : score);
    return true;
  });
  if (kStores) return store_result(call, result);
  reply_ranks(call.reply, *result, {0, result->size()}, false, with_scores);
}

std::size_t take_count_limit(Call& call) {
  std::size_t limit = 0;
  while (call.accept("limit")) limit = call.at_least(0, "ERR LIMIT can't be negative");
  call.finish();
  return limit;
}

void reply_count(Call& call, Formula formula, std::size_t limit) {
  std::size_t count = 0;
  formula.evaluate([&](Text, double) { return ++count != limit; });
  call.reply.integer(count);
}

void sintercard(Call& call) {
  const std::size_t count = call.at_least(1, kNoKeyCount);
  require(count <= call.left(), "ERR Number of keys can't be greater than number of args");
  const Words keys = call.next(count);
  const std::size_t limit = take_count_limit(call);
  reply_count(call, formula_of(call.database, kIntersection, keys, false), limit);
}

void zintercard(Call& call) {
  const Formula formula = take_sorted_operands(call, kIntersection);
  reply_count(call, formula, take_count_limit(call));
}

}  // namespace

Commands set_algebra_commands() {
  return {
      {"sdiff", -2, kReads, combine_sets<kDifference, false>, kOnlyKeys},
      {"sdiffstore", -3, kGrows, combine_sets<kDifference, true>, kOnlyKeys},
      {"sinter", -2, kReads, combine_sets<kIntersection, false>, kOnlyKeys},
      {"sintercard", -3, kReads, sintercard, kNoFixedKeys},
      {"sinterstore", -3, kGrows, combine_sets<kIntersection, true>, kOnlyKeys},
      {"sunion", -2, kReads, combine_sets<kUnion, false>, kOnlyKeys},
      {"sunionstore", -3, kGrows, combine_sets<kUnion, true>, kOnlyKeys},
      {"zdiff", -3, kReads, combine_sorted<kDifference, false>, kNoFixedKeys},
      {"zdiffstore", -4, kGrows, combine_sorted<kDifference, true>},
      {"zinter", -3, kReads, combine_sorted<kIntersection, false>, kNoFixedKeys},
      {"zintercard", -3, kReads, zintercard, kNoFixedKeys},
      {"zinterstore", -4, kGrows, combine_sorted<kIntersection, true>},
      {"zunion", -3, kReads, combine_sorted<kUnion, false>, kNoFixedKeys},
      {"zunionstore", -4, kGrows, combine_sorted<kUnion, true>},
  };
}

}  // namespace store
