// One decoration's interface to its node.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <synod/communicator.hpp>
#include <synod/decoration.hpp>
#include <synod/detail/lifetime.hpp>
#include <synod/runtime.hpp>

#include "node/appends/appends.hpp"
#include "node/shared/runner_shared.hpp"

namespace synod {

// Requests only queue. A request between two turns schedules the next turn.
class HookContext final : public DecorationContext {
 public:
  // What a context asks of the runner.
  class Driver {
   public:
    virtual void read(ReadRequest request) = 0;
    virtual void queue(protocol::Input input) = 0;
    // Only between two turns.
    virtual void warn(std::string text) = 0;
    virtual void schedule_turn() = 0;

   protected:
    ~Driver() = default;
  };
  // The same for all decorations of a node. A context only refers to it.
  struct Surroundings {
    const RunnerShared& shared;
    Driver& driver;
    Runtime& runtime;
    const Communicator& communicator;
    const StateMachine& state;
    Appends& appends;
    std::vector<Outgoing>& leaving;
  };

  HookContext(const Surroundings& node, const Decoration& decoration, std::size_t place)
      : node_(node), decoration_(decoration), place_(place) {}
  HookContext(const HookContext&) = delete;
  HookContext& operator=(const HookContext&) = delete;

  Timestamp now() const override { return node_.shared.now; }
  ReplicaView replica() const override { return node_.shared.replica->view(); }
  Leader leader() const override { return node_.shared.replica->leader(); }
  std::vector<PeerStatus> peers() const override {
    return node_.shared.replica->peers(node_.runtime.now());
  }
  const StateMachine& state() const override { return node_.state; }
  bool shares_addresses() const override { return node_.communicator.shares_addresses(); }
  std::string address_refusal(const std::string& address) const override {
    return node_.communicator.address_refusal(address);
  }
  Prng& prng() override { return node_.shared.prng; }

  void append(AppendRequest request) override;
  void resume(const EntryId& id) override;
  void fail(const EntryId& id, AppendError error) override;
  void send(std::span<const NodeId> to, std::span<const std::byte> bytes) override;
  void warn(std::string text) override;
  void read(ReadRequest request) override { node_.driver.read(std::move(request)); }
  void fetch(FetchRange range) override { node_.driver.queue(range); }
  void eject(Eject eject) override { node_.driver.queue(std::move(eject)); }
  void transfer_leadership(NodeId successor) override {
    node_.driver.queue(protocol::Transfer{successor});
  }
  void take_snapshot() override { node_.driver.queue(protocol::TakeSnapshot{}); }
  [[nodiscard]] std::uint64_t held_bytes() const override;
  // Half of `bytes` is for applied entries. A call from outside a hook changes only that limit, so
  // it frees memory without refusing an append or ending a transfer.
  void limit_memory(std::uint64_t bytes) override;
  void show_divergence(const std::shared_ptr<const Divergence>& divergence) override {
    node_.shared.divergence = divergence;
  }
  void show_slow_members(std::span<const NodeId> members) override {
    node_.shared.slow_members.assign(members.begin(), members.end());
  }

 private:
  void want_turn() {
    if (!node_.shared.in_turn) node_.driver.schedule_turn();
  }

  const Surroundings& node_;
  const Decoration& decoration_;
  std::size_t place_;
  std::optional<Lifetime> lifetime_;  // From the first warning on.
};

}  // namespace synod
