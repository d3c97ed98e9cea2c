// File: communicator_contract.hpp
//
// What every communicator must do, as a GoogleTest suite to run on one's own:
//
//   class MyWorld final : public synod::testing::CommunicatorWorld { … };
//   INSTANTIATE_TEST_SUITE_P(Mine, CommunicatorContract, ::testing::Values(
//       [] { return std::make_unique<MyWorld>(); }));
//
// after `using synod::testing::CommunicatorContract;`, in one source file of the test.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include <synod/communicator.hpp>
#include <synod/testing/filler.hpp>

namespace synod::testing {

// Makes communicators that reach each other, and outlives them.
class CommunicatorWorld {
 public:
  virtual ~CommunicatorWorld() = default;
  // A communicator for `id`, not started yet; the last one made for it is gone.
  virtual std::unique_ptr<Communicator> make(NodeId id) = 0;
  // The address of the communicator for `id`; may be empty if the transport has no addresses.
  virtual std::string address(NodeId id) = 0;
  // Runs pending work until none is left, or for a few milliseconds. The suite calls this
  // repeatedly, so one call need not finish anything.
  virtual void run() = 0;
  // The largest payload that a message may have there.
  virtual std::size_t payload_bytes_max() { return 900'000; }
  // Whether the communicators call Receiver::gone(). If so, the suite tests it.
  virtual bool reports_gone() { return false; }
};

// One message of each kind, in the order of MessageKinds::List.
inline std::vector<Message> one_of_each_kind() {
  Prng prng(1);
  std::vector<Message> all(Message::kKinds);
  for (std::size_t kind = 0; kind < all.size(); ++kind) Filler(prng).fill(all[kind], kind);
  return all;
}

// A communicator with a Receiver that records all messages.
class CommunicatorEnd final : public Receiver {
 public:
  CommunicatorEnd(CommunicatorWorld& world, NodeId id, Incarnation incarnation)
      : id_(id), incarnation_(incarnation), communicator_(world.make(id)) {}

  void start(const std::vector<Member>& members) {
    communicator_->start({ClusterId::of("contract"), id_, incarnation_}, *this);
    reach(members);
  }
  void belong(ClusterId cluster) { communicator_->belong(cluster); }
  // False if the communicator cannot.
  bool become(Incarnation incarnation) {
    if (!communicator_->can_become()) return false;
    communicator_->become(incarnation_ = incarnation);
    return true;
  }
  void reach(const std::vector<Member>& members) { communicator_->reach(members); }
  void send(std::vector<NodeId> to, std::vector<Message> messages) {
    std::vector<Outgoing> turn;
    for (Message& message : messages) turn.push_back({to, std::move(message)});
    sending_ = true;
    communicator_->send(turn);
    sending_ = false;
  }
  void stop() {
    communicator_->stop();
    stopped_ = true;
  }
  void receive(std::span<Received> received) override {
    EXPECT_FALSE(sending_) << "receive() was called from inside send()";
    EXPECT_FALSE(stopped_) << "receive() was called after stop()";
    for (Received& message : received) received_.push_back(std::move(message));
  }
  void gone(NodeId node) override { gone_.insert(node); }

  [[nodiscard]] bool is_gone(NodeId node) const { return gone_.contains(node); }
  [[nodiscard]] bool has(NodeId from, Incarnation incarnation, const Message& message) const {
    for (const Received& one : received_) {
      const bool same_sender = one.from == from && one.incarnation == incarnation;
      if (same_sender && one.message == message) return true;
    }
    return false;
  }
  [[nodiscard]] const std::vector<Received>& received() const { return received_; }
  [[nodiscard]] NodeId id() const { return id_; }
  [[nodiscard]] Incarnation incarnation() const { return incarnation_; }

 private:
  NodeId id_;
  Incarnation incarnation_;
  std::unique_ptr<Communicator> communicator_;
  std::vector<Received> received_;
  std::set<NodeId> gone_;
  bool sending_ = false;
  bool stopped_ = false;
};

using CommunicatorWorldFactory = std::function<std::unique_ptr<CommunicatorWorld>()>;

class CommunicatorContract : public ::testing::TestWithParam<CommunicatorWorldFactory> {
 protected:
  static constexpr int kAttempts = 2000;

  CommunicatorContract() : world_(GetParam()()) {
    for (std::uint64_t id = 1; id <= 3; ++id) ends_.push_back(make(NodeId(id), Incarnation(id)));
    for (const auto& end : ends_)
      members_.push_back({end->id(), {}, 1, world_->address(end->id())});
    for (const auto& end : ends_) end->start(members_);
  }

  std::unique_ptr<CommunicatorEnd> make(NodeId id, Incarnation incarnation) {
    return std::make_unique<CommunicatorEnd>(*world_, id, incarnation);
  }
  CommunicatorEnd& end(std::size_t number) { return *ends_[number - 1]; }

  // Resends the message until it arrives, because any copy may be lost.
  bool arrives(CommunicatorEnd& from, CommunicatorEnd& to, const Message& message) {
    for (int attempt = 0; attempt < kAttempts; ++attempt) {
      from.send({to.id()}, {message});
      world_->run();
      if (to.has(from.id(), from.incarnation(), message)) return true;
    }
    return false;
  }

  std::unique_ptr<CommunicatorWorld> world_;
  std::vector<std::unique_ptr<CommunicatorEnd>> ends_;
  std::vector<Member> members_;
};

TEST_P(CommunicatorContract, every_kind_of_message_arrives_as_it_was_sent) {
  const std::vector<Message> all = one_of_each_kind();
  for (std::size_t kind = 0; kind < all.size(); ++kind) {
    ASSERT_EQ(all[kind].index(), kind);
    EXPECT_TRUE(arrives(end(1), end(2), all[kind])) << kind_of(all[kind]);
  }
}

// A node may not know yet which cluster it is in; once it does, every message says so.
TEST_P(CommunicatorContract, a_message_says_to_which_cluster_its_sender_belongs) {
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{1}));
  EXPECT_EQ(end(2).received().back().cluster, ClusterId::of("contract"));
  end(3).belong(ClusterId(77));
  ASSERT_TRUE(arrives(end(3), end(2), protocol::ReadQuery{3}));
  EXPECT_EQ(end(2).received().back().cluster, ClusterId(77)) << "the sender's, not the receiver's";
  for (const std::size_t number : {std::size_t{1}, std::size_t{2}})
    end(number).belong(ClusterId(77));
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{2}));
  EXPECT_EQ(end(2).received().back().cluster, ClusterId(77));
}

// An incoming call does not prove the caller's cluster, so the node calls its listed address.
TEST_P(CommunicatorContract, a_member_is_reached_as_long_as_there_is_no_cluster) {
  for (const auto& to : ends_) {
    for (const auto& from : ends_) {
      if (from == to) continue;
      std::uint64_t nonce = 1000 * from->id().value();
      do {
        ASSERT_TRUE(arrives(*from, *to, protocol::ReadQuery{++nonce}));
      } while (!to->received().back().reached && nonce % 1000 < 500);
      ASSERT_TRUE(to->received().back().reached)
          << "Node " << to->id() << " never gets Received::reached for node " << from->id()
          << ", so no cluster would be founded. Set it if the sender listens at the address that "
             "reach() gave, or derive from synod::PacketCommunicator.";
    }
  }
}

// The caller may be a node of another cluster that has this node's address in an old list.
TEST_P(CommunicatorContract, a_caller_that_is_not_in_the_list_is_not_reached) {
  end(2).stop();
  ends_[1] = nullptr;
  ends_[1] = make(NodeId(2), Incarnation(102));
  end(2).start({members_[1], members_[2]});
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{1}));
  const bool is_where_its_id_says = members_[0].address.empty();
  EXPECT_EQ(end(2).received().back().reached, is_where_its_id_says);
}

TEST_P(CommunicatorContract, every_pair_is_joined_both_ways) {
  for (const auto& from : ends_) {
    for (const auto& to : ends_) {
      if (from == to) continue;
      EXPECT_TRUE(arrives(*from, *to, protocol::ReadQuery{from->id().value()}))
          << from->id().value() << " to " << to->id().value();
    }
  }
}

TEST_P(CommunicatorContract, a_message_to_several_arrives_at_each) {
  const Message message = protocol::ReadQuery{42};
  const auto all_have_it = [&] {
    return end(2).has(NodeId(1), Incarnation(1), message) &&
           end(3).has(NodeId(1), Incarnation(1), message);
  };
  for (int attempt = 0; attempt < kAttempts && !all_have_it(); ++attempt) {
    end(1).send({NodeId(2), NodeId(3)}, {message});
    world_->run();
  }
  EXPECT_TRUE(all_have_it());
}

TEST_P(CommunicatorContract, no_node_gets_what_was_meant_for_another) {
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{1}));
  ASSERT_TRUE(arrives(end(1), end(3), protocol::ReadQuery{2}));
  EXPECT_FALSE(end(2).has(NodeId(1), Incarnation(1), protocol::ReadQuery{2}));
  EXPECT_FALSE(end(3).has(NodeId(1), Incarnation(1), protocol::ReadQuery{1}));
  EXPECT_TRUE(end(1).received().empty());
}

TEST_P(CommunicatorContract, a_large_message_arrives) {
  const std::string payload(world_->payload_bytes_max(), 'x');
  const Message large = protocol::Note{"large", Payload::copy_of(payload)};
  EXPECT_TRUE(arrives(end(1), end(2), large));
}

TEST_P(CommunicatorContract, an_unknown_receiver_is_passed_over) {
  end(1).send({NodeId(77)}, {protocol::ReadQuery{1}});
  for (int attempt = 0; attempt < kAttempts && end(2).received().empty(); ++attempt) {
    end(1).send({NodeId(77), NodeId(2)}, {protocol::ReadQuery{2}});
    world_->run();
  }
  EXPECT_TRUE(end(2).has(NodeId(1), Incarnation(1), protocol::ReadQuery{2}));
}

TEST_P(CommunicatorContract, sending_nothing_is_no_mistake) {
  end(1).send({NodeId(2)}, {});
  end(1).send({}, {protocol::ReadQuery{1}});
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{2}));
  EXPECT_FALSE(end(2).has(NodeId(1), Incarnation(1), protocol::ReadQuery{1}));
}

TEST_P(CommunicatorContract, nothing_comes_or_goes_after_stop) {
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{1}));
  end(1).send({NodeId(2)},
              {protocol::ReadQuery{2}});  // Perhaps under way while the receiver stops.
  end(2).stop();
  const std::size_t before = end(2).received().size();
  end(1).send({NodeId(2)}, {protocol::ReadQuery{3}});
  end(2).send({NodeId(3)}, {protocol::ReadQuery{4}});
  ASSERT_TRUE(arrives(end(1), end(3), protocol::ReadQuery{5}));
  EXPECT_EQ(end(2).received().size(), before);
  EXPECT_FALSE(end(3).has(NodeId(2), Incarnation(2), protocol::ReadQuery{4}));
}

TEST_P(CommunicatorContract, stopping_twice_is_no_mistake) {
  end(2).stop();
  end(2).stop();
  EXPECT_TRUE(arrives(end(1), end(3), protocol::ReadQuery{1}));
}

TEST_P(CommunicatorContract, a_node_that_starts_again_is_heard_with_its_new_incarnation) {
  for (const std::size_t number : {std::size_t{1}, std::size_t{2}, std::size_t{3}}) {
    const NodeId id(number);
    const std::size_t other = number == 1 ? 2 : 1;
    ASSERT_TRUE(arrives(end(number), end(other), protocol::ReadQuery{1}));
    end(number).stop();
    ends_[number - 1] = nullptr;
    ends_[number - 1] = make(id, Incarnation(100 + number));
    end(number).start(members_);
    EXPECT_TRUE(arrives(end(number), end(other), protocol::ReadQuery{2})) << "from node " << number;
    EXPECT_TRUE(arrives(end(other), end(number), protocol::ReadQuery{3})) << "to node " << number;
    EXPECT_FALSE(end(other).has(id, Incarnation(number), protocol::ReadQuery{2}));
  }
}

TEST_P(CommunicatorContract, a_node_that_becomes_another_incarnation_is_heard_with_it) {
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{1}));
  const bool has_changed = end(1).become(Incarnation(101));
  EXPECT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{2}));
  EXPECT_TRUE(arrives(end(2), end(1), protocol::ReadQuery{3}));
  EXPECT_NE(end(2).has(NodeId(1), Incarnation(1), protocol::ReadQuery{2}), has_changed);
}

TEST_P(CommunicatorContract, the_end_of_a_process_is_reported) {
  if (!world_->reports_gone()) {
    GTEST_SKIP() << "Receiver::gone() is optional. Without it, the nodes replace a killed leader "
                    "only after Tuning::quorum_timeout. If your communicator calls it, override "
                    "CommunicatorWorld::reports_gone().";
  }
  ASSERT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{1}));
  ASSERT_TRUE(arrives(end(2), end(1), protocol::ReadQuery{2}));
  end(1).stop();
  ends_[0] = nullptr;
  for (int attempt = 0; attempt < kAttempts && !end(2).is_gone(NodeId(1)); ++attempt) {
    end(2).send({NodeId(1)}, {protocol::ReadQuery{3}});
    world_->run();
  }
  EXPECT_TRUE(end(2).is_gone(NodeId(1))) << "Receiver::gone() was not called.";
  EXPECT_FALSE(end(2).is_gone(NodeId(3))) << "Receiver::gone() was called for a node that runs.";
}

TEST_P(CommunicatorContract, members_may_be_told_again) {
  for (const auto& one : ends_) one->reach(members_);
  EXPECT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{1}));
  for (const auto& one : ends_) one->reach(members_);
  EXPECT_TRUE(arrives(end(1), end(2), protocol::ReadQuery{2}));
  EXPECT_TRUE(arrives(end(2), end(1), protocol::ReadQuery{3}));
}

}  // namespace synod::testing
