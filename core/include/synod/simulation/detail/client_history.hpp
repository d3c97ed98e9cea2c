// File: client_history.hpp
//
// The clients' history in one run. All attempts at one entry form one operation, which lasts from
// the first attempt to the first answer that confirms the effect.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include <absl/status/statusor.h>

#include <synod/decoration.hpp>
#include <synod/simulation/linearizability.hpp>
#include <synod/types.hpp>

namespace synod::simulation {

class ClientHistory {
 public:
  static constexpr std::uint64_t kNever = std::numeric_limits<std::uint64_t>::max();

  struct Append {
    std::uint64_t client = 0;
    EntryId id;  // Nil if the client never learned the id.
    std::uint64_t invoked = 0;
    std::uint64_t returned = kNever;  // kNever: no client was told that it took effect.
    std::uint64_t undecided = 0;      // Attempts that may have placed it, or may still.

    // No attempt can have had an effect.
    [[nodiscard]] bool did_not_happen() const { return returned == kNever && undecided == 0; }
  };

  struct Read {
    std::uint64_t client = 0;
    std::uint64_t invoked = 0;
    std::uint64_t returned = kNever;
    NodeId node;
    RoundNum applied;        // The node's applied round at the time of the read.
    std::uint64_t seed = 0;  // Selects the data to read.
    std::string text;        // The result.
  };

  // A logical clock: each call returns a higher value.
  [[nodiscard]] std::uint64_t now() { return ++moment_; }

  // `number` names the entry, whose id may not be known yet. Each attempt begins and ends.
  void append_begins(std::uint64_t client, std::uint64_t number, const EntryId& id);
  void append_ends(std::uint64_t number, const absl::StatusOr<AppendReceipt>& result);

  void read_begins(std::uint64_t client);
  // The caller completes the returned record. Requires: the client began a read.
  Read& read_ends(std::uint64_t client, NodeId node, RoundNum applied);

  [[nodiscard]] const std::vector<Append>& appends() const { return appends_; }
  // The completed reads.
  [[nodiscard]] const std::vector<Read>& reads() const { return reads_; }

 private:
  std::uint64_t moment_ = 0;
  std::vector<Append> appends_;
  std::map<std::uint64_t, std::size_t> places_;     // By number.
  std::map<std::uint64_t, std::uint64_t> reading_;  // By client: since when.
  std::vector<Read> reads_;
};

}  // namespace synod::simulation
