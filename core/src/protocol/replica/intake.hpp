// Where an append enters the protocol.
#pragma once

#include <optional>
#include <string>

#include <synod/append.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/members/participant.hpp"
#include "protocol/members/sources.hpp"
#include "protocol/paxos/proposer.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Queues an append in the proposer, or fails it at once. An append that fails here has no effect.
class Intake {
 public:
  Intake(Shared& shared, const Electorates& electorates, const Learner& learner,
         const Participant& participant, Sources& sources, Proposer& proposer)
      : shared_(shared),
        electorates_(electorates),
        learner_(learner),
        participant_(participant),
        sources_(sources),
        proposer_(proposer) {}

  // `ejected` says why the node has no state, if it has none.
  void take(Append&& append, Standing standing, const std::string& ejected);

 private:
  void take_each(QueuedRun& run, Standing standing, const std::string& ejected);
  [[nodiscard]] bool is_too_large(const Entry& entry) const;
  // Whether refusal() speaks for the following entries too, and they may share a run of the queue.
  [[nodiscard]] bool is_uniform(const Append& append) const;
  [[nodiscard]] std::optional<AppendErrorKind> refusal(const Append& append,
                                                       Standing standing) const;
  void ask_a_peer();
  void fail(const EntryId& id, AppendErrorKind kind, const std::string& ejected);

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  const Participant& participant_;
  Sources& sources_;
  Proposer& proposer_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
