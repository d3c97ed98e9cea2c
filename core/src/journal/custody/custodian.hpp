// Takes over the segments that a journal no longer needs, for those who follow the log (ADR 58).
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include <absl/functional/any_invocable.h>

#include <synod/snapshot.hpp>

#include "journal/segments.hpp"
#include "journal/survey.hpp"

namespace synod::journal_format {

// The journal calls it on the node's thread. Its failures never stop the journal.
class Custodian {
 public:
  using Done = absl::AnyInvocable<void()>;

  virtual ~Custodian() = default;

  // The journal is loaded, and goes on after `done`. The parts are valid until close().
  virtual void open(const JournalParts& parts, const Tail& tail,
                    std::optional<SavedSnapshot> snapshot, Done done) = 0;
  virtual void close() = 0;
  // The last batch of `tail` is durable. It is a checkpoint if it names a round.
  virtual void on_durable(const Tail& tail, std::optional<RoundNum> checkpoint) = 0;
  // The snapshot is durable. The node learns that after `done`.
  virtual void on_saved(const SavedSnapshot& snapshot, Done done) = 0;
  // False: the journal must remove the file itself.
  [[nodiscard]] virtual bool take(const std::string& name, std::uint64_t bytes) = 0;
  // The journal lacks space.
  virtual void make_room() = 0;
  [[nodiscard]] virtual std::uint64_t bytes() const = 0;
};

}  // namespace synod::journal_format
