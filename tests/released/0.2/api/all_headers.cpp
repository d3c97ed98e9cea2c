// Includes every public header. names.inc uses every public type, field, enumerator and function,
// so a missing name, a changed signature or a new pure virtual function fails the build. What runs
// are the four contracts of synod/testing, which only one source of a program may include.
#include "names.hpp"

#include "names.inc"

namespace synod::testing {
namespace {

class OneProcess final : public CommunicatorWorld {
 public:
  std::unique_ptr<Communicator> make(NodeId) override {
    return network_.connect(Strand(io_.get_executor()));
  }
  std::string address(NodeId) override { return {}; }
  void run() override {
    io_.restart();
    io_.poll();
  }

 private:
  asio::io_context io_;
  InProcessNetwork network_;
};

class InMemory final : public StorageUnderTest {
 public:
  Storage& storage() override { return *storage_; }
  void run_until(absl::FunctionRef<bool()> done) override {
    for (io_.restart(); !done(); io_.restart()) io_.run_one();
  }
  void reopen() override { storage_ = std::make_unique<MemoryStorage>(runtime_); }

 private:
  asio::io_context io_;
  AsioRuntime runtime_{io_.get_executor()};
  std::unique_ptr<Storage> storage_ = std::make_unique<MemoryStorage>(runtime_);
};

struct Idle final : Decoration {
  [[nodiscard]] std::string_view name() const override { return "idle"; }
};

template <class Made>
std::unique_ptr<Made> make() {
  return std::make_unique<Made>();
}

INSTANTIATE_TEST_SUITE_P(Released, CommunicatorContract, ::testing::Values(&make<OneProcess>));
INSTANTIATE_TEST_SUITE_P(Released, StorageContract,
                         ::testing::Values(StorageFactory{"memory", false, make<InMemory>}),
                         storage_name);
INSTANTIATE_TEST_SUITE_P(Released, VoterContract,
                         ::testing::Values(VoterFactory{.make = make<TypedVoter<int>>}));
INSTANTIATE_TEST_SUITE_P(Released, DecorationContract,
                         ::testing::Values(DecorationFactory{make<Idle>}));

}  // namespace
}  // namespace synod::testing
