// PacketCommunicator over a network in memory, and the warning for a communicator that lacks it.
#include <synod/packet_communicator.hpp>

#include <map>
#include <stdexcept>

#include <gmock/gmock.h>
#include <asio/io_context.hpp>

#include <synod/communicator_wrapper.hpp>
#include <synod/testing/communicator_contract.hpp>

#include "host/shared/reached_watch.hpp"

namespace synod {
namespace {

using ::testing::AllOf;
using testing::CommunicatorContract;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Delivers inside the call that sends.
class Mailbox final : public PacketCommunicator {
 public:
  using Street = std::map<std::string, Mailbox*>;
  using PacketCommunicator::deliver;

  Mailbox(asio::io_context& io, Street& street, const std::string& address,
          const Limits& limits = {})
      : PacketCommunicator(Strand(io.get_executor()), address, limits),
        street_(street),
        place_(street[address]) {
    place_ = this;
  }
  ~Mailbox() override { place_ = nullptr; }

 private:
  void send_packet(const std::string& address, std::span<const std::byte> packet) override {
    if (!street_.contains(address)) throw std::runtime_error("no such house");
    street_[address] != nullptr ? street_[address]->deliver(packet) : report_gone(address);
  }
  void on_silence_at(const std::string& address, Duration /*silence*/) override {
    throw std::runtime_error("no bell at " + address);
  }

  Street& street_;
  Mailbox*& place_;
};

TEST(PacketCommunicator, PassesASilenceOnWithTheAddressAndCatchesAnException) {
  struct Warned final : Receiver {
    void receive(std::span<Received> /*received*/) override {}
    void warn(std::string text) override { texts.push_back(std::move(text)); }
    std::vector<std::string> texts;
  } warned;
  asio::io_context io;
  Mailbox::Street street;
  Mailbox mailbox(io, street, "house 1");
  mailbox.start({ClusterId::of("test"), NodeId(1), Incarnation(1)}, warned);
  mailbox.reach({{NodeId(2), {}, 1, "house 2"}, {NodeId(3), {}, 1, "house 3"}});
  mailbox.on_silence(NodeId(3), std::chrono::seconds(1));
  io.run();
  EXPECT_THAT(warned.texts, ElementsAre(HasSubstr("no bell at house 3")));
}

struct MailWorld final : testing::CommunicatorWorld {
  std::unique_ptr<Communicator> make(NodeId id) override {
    return std::make_unique<Mailbox>(io, street, address(id));
  }
  std::string address(NodeId id) override { return "house " + to_string(id); }
  void run() override {
    io.restart();
    io.run();
  }
  bool reports_gone() override { return true; }

  asio::io_context io;
  Mailbox::Street street;
};

INSTANTIATE_TEST_SUITE_P(Packets, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<MailWorld>(); }));

// Never sets Received::reached, and reports no status.
class Forgetful final : public CommunicatorWrapper {
 public:
  using CommunicatorWrapper::CommunicatorWrapper;
  [[nodiscard]] NetworkStatus status() const override { return {}; }

  bool forgets = true;

 private:
  void receive(std::span<Received> received) override {
    for (Received& each : received) each.reached = each.reached && !forgets;
    CommunicatorWrapper::receive(received);
  }
};

struct Resident final : Receiver {
  Resident(std::uint64_t id, std::unique_ptr<Communicator> made, const std::vector<Member>& list)
      : communicator(std::make_unique<ReachedWatch>(std::move(made))) {
    communicator->start({ClusterId::of("town"), NodeId(id), Incarnation(id)}, *this);
    communicator->reach(list);
  }
  void receive(std::span<Received> received) override { batches.push_back(received.size()); }
  void warn(std::string text) override { warnings.push_back(std::move(text)); }
  void send(std::uint64_t to, std::size_t count = 1) const {
    communicator->send(std::vector(count, Outgoing{{NodeId(to)}, protocol::ReadQuery{1}}));
  }

  std::unique_ptr<Communicator> communicator;
  std::vector<std::size_t> batches;
  std::vector<std::string> warnings;
};

class Packets : public ::testing::Test {
 protected:
  Member listed(std::uint64_t id) {
    return {.id = NodeId(id), .address = world.address(NodeId(id))};
  }
  Resident resident(std::uint64_t id, const std::vector<Member>& list) {
    return {id, world.make(NodeId(id)), list};
  }

  MailWorld world;
};

TEST_F(Packets, ThoseThatWaitReachTheNodeInOneCall) {
  Resident one = resident(1, {listed(2)});
  Resident two = resident(2, {listed(1)});
  one.send(2, 5);
  world.run();
  EXPECT_THAT(two.batches, ElementsAre(5));
}

TEST_F(Packets, ACallerThatIsNotListedGetsAnswersUnlessItHasAnotherCluster) {
  Resident member = resident(1, {});
  Resident joiner = resident(2, {listed(1)});
  Resident neighbour = resident(3, {listed(1)});
  member.communicator->belong(ClusterId(7));
  neighbour.communicator->belong(ClusterId(8));
  joiner.send(1);
  neighbour.send(1);
  world.run();
  member.send(2);
  member.send(3);
  world.run();
  EXPECT_THAT(joiner.batches, ElementsAre(1));
  EXPECT_THAT(neighbour.batches, IsEmpty());
}

TEST_F(Packets, AnAddressThatIsSpelledDifferentlyIsNamedOnce) {
  Resident one = resident(1, {listed(2)});
  Resident two = resident(2, {{.id = NodeId(1), .address = "House 1"}});
  one.send(2, 20);
  world.run();
  EXPECT_THAT(two.warnings, ElementsAre(AllOf(HasSubstr("\"house 1\""), HasSubstr("\"House 1\""))));
}

TEST_F(Packets, AnExceptionIsNamedOnce) {
  Resident one = resident(1, {listed(2)});
  one.send(2, 3);
  EXPECT_THAT(one.warnings, IsEmpty()) << "not inside send()";
  world.run();
  EXPECT_THAT(one.warnings, ElementsAre("cannot send to \"house 2\": no such house"));
}

TEST_F(Packets, OtherBytesAreDropped) {
  Resident one = resident(1, {});
  for (const std::string& text : {std::string(), std::string("\x02xyz"), std::string(99, '\xff')}) {
    world.street["house 1"]->deliver(std::as_bytes(std::span(text)));
  }
  world.run();
  EXPECT_THAT(one.batches, IsEmpty());
}

TEST_F(Packets, AFrameBeyondTheLimitIsDroppedWithOneWarning) {
  Resident one = resident(1, {listed(2)});
  Resident two = resident(2, {listed(1)});
  const protocol::Note note{"large", Payload::of(Bytes(Limits().frame_bytes_max))};
  one.communicator->send(std::vector(2, Outgoing{{NodeId(2)}, note}));
  world.run();
  EXPECT_THAT(two.batches, IsEmpty());
  EXPECT_THAT(two.warnings, ElementsAre(HasSubstr("Limits::frame_bytes_max, 8388608 bytes")));
}

TEST_F(Packets, OnlySoManyWaitForTheNode) {
  Limits limits;
  limits.frame_bytes_max = 100;
  Resident one = resident(1, {listed(2)});
  Resident two(2, std::make_unique<Mailbox>(world.io, world.street, "house 2", limits), {});
  one.send(2, 100);
  world.run();
  ASSERT_THAT(two.batches, ElementsAre(::testing::Lt(10)));
  EXPECT_EQ(two.communicator->status().messages_dropped, 100 - two.batches[0]);
}

TEST_F(Packets, TheNodeWarnsOfACommunicatorThatNeverSetsReached) {
  for (const bool forgets : {true, false}) {
    auto wrapped = std::make_unique<Forgetful>(world.make(NodeId(2)));
    wrapped->forgets = forgets;
    Resident one = resident(1, {listed(2)});
    Resident two(2, std::move(wrapped), {listed(1)});
    one.send(2, 20);
    world.run();
    ASSERT_EQ(two.warnings.size(), forgets ? 1u : 0u);
    EXPECT_THAT(two.warnings, ::testing::Each(HasSubstr("has set Received::reached for none")));
  }
}

}  // namespace
}  // namespace synod
