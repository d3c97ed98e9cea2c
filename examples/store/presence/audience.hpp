// How many subscribers each channel and pattern has in the whole cluster.
#pragma once

#include <array>
#include <map>

#include "store/presence/reports.hpp"
#include "store/resp/text.hpp"

namespace store {

class Audience {
 public:
  using ByName = std::map<std::string, std::map<ProcessId, std::uint64_t>, std::less<>>;

  [[nodiscard]] const ByName& of(Topic topic) const { return topics_[topic]; }
  [[nodiscard]] std::uint64_t count(Topic topic, Text name) const {
    const auto found = topics_[topic].find(name);
    if (found == topics_[topic].end()) return 0;
    std::uint64_t sum = 0;
    for (const auto& [process, subscribers] : found->second) sum += subscribers;
    return sum;
  }

  void set(ProcessId process, const Subscribers& subscribers) {
    ByName& names = topics_.at(subscribers.topic);
    auto& counts = names[subscribers.name];
    counts[process] = subscribers.count;
    if (subscribers.count == 0) counts.erase(process);
    if (counts.empty()) names.erase(subscribers.name);
  }
  void forget(ProcessId process) {
    for (ByName& names : topics_) {
      for (auto& [name, counts] : names) counts.erase(process);
      std::erase_if(names, [](const auto& each) { return each.second.empty(); });
    }
  }

  void serialize(auto& archive) {
    archive(topics_[kChannel], topics_[kPattern], topics_[kShardChannel]);
  }

 private:
  std::array<ByName, 3> topics_;
};

}  // namespace store
