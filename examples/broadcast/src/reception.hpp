// The proposer's interface to the clients. Clients are not members of the cluster, so their
// messages must not reach the node: this communicator takes them out, and passes all others on.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include <synod/communicator_wrapper.hpp>

#include "broadcast/src/messages.hpp"

namespace broadcast {

// It appends each batch once, unless an append fails. That only saves work: the Sequence alone
// guarantees that a value is delivered once.
class Reception final : public synod::CommunicatorWrapper {
 public:
  // Gets the outcome of the Sequence, or nothing if the append failed.
  using Done = std::function<void(std::optional<std::uint64_t>)>;
  struct Log {
    std::function<bool()> leads;
    std::function<void(Batch, Done)> append;
  };

  Reception(std::unique_ptr<synod::Communicator> inner, Log log)
      : CommunicatorWrapper(std::move(inner)), log_(std::move(log)) {}

 private:
  static constexpr std::size_t kSessionsMax = 4096;

  // Counted in values.
  struct Progress {
    std::uint64_t decided = 0;
    std::uint64_t appended = 0;
  };

  void receive(std::span<synod::Received> received) override;
  void on(synod::NodeId client, Submit submit);
  void appended(synod::NodeId client, std::uint64_t session, std::uint64_t end,
                std::optional<std::uint64_t> decided);
  void acknowledge(synod::NodeId client, const Ack& ack);

  Log log_;
  std::map<std::uint64_t, Progress> sessions_;  // Any row can be forgotten.
  std::shared_ptr<Reception*> self_ = std::make_shared<Reception*>(this);  // For late outcomes.
};

}  // namespace broadcast
