// A state whose queries wait until a counter has reached a value.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>

#include <synod/state.hpp>

namespace synod::test {

struct Count {
  std::int64_t counter = 0;
  bool notifies = true;
  void serialize(auto& archive) { archive(counter, notifies); }
};

struct Reaches {
  // Each query that exists holds a copy.
  static inline const std::shared_ptr<int> kToken = std::make_shared<int>();
  [[nodiscard]] static std::int64_t alive() { return kToken.use_count() - 1; }

  std::int64_t counter = 0;
  std::int64_t value = 1;
  std::string padding = {};
  std::shared_ptr<int> token = kToken;
  void serialize(auto& archive) { archive(counter, value, padding); }
};

struct Counters {
  using Entry = Count;
  using Outcome = void;
  using Query = Reaches;

  void apply(const ApplyContext& context, const Count& count) {
    ++values[count.counter];
    if (count.notifies) context.notify(count.counter);
  }
  [[nodiscard]] std::optional<QueryTopic> waits_for(const Reaches& query) const {
    ++checks;
    if (answer(query) >= query.value) return std::nullopt;
    return query.counter;
  }
  [[nodiscard]] std::int64_t answer(const Reaches& query) const {
    return values.contains(query.counter) ? values.at(query.counter) : 0;
  }
  void serialize(auto& archive) { archive(values); }

  std::map<std::int64_t, std::int64_t> values;
  static inline std::atomic<std::int64_t> checks = 0;  // At all nodes.
};

}  // namespace synod::test
