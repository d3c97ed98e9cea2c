// Tells which cluster a journal belongs to, after damage has taken its record of the founding.
#pragma once

#include <optional>
#include <set>
#include <span>

#include <synod/record.hpp>
#include <synod/snapshot.hpp>

namespace synod::tools {

// An incarnation is random, and takes part in only one cluster. So a journal belongs to a cluster
// if it has one of that cluster's incarnations, or holds a vote for a proposer that had one.
class Kinship {
 public:
  // These two take sources that name their cluster, which must be the same for all.
  void add(const Snapshot& snapshot);
  void add(std::span<const Record> records);

  // The founding of that cluster, if the journal with these records belongs to it.
  [[nodiscard]] std::optional<GenesisRecord> genesis_for(std::span<const Record> records) const;

 private:
  void note(const GenesisMap& genesis);

  std::optional<GenesisRecord> genesis_;
  std::set<Incarnation> lineages_;
};

}  // namespace synod::tools
