#include <synod/testing/communicator_contract.hpp>

#include "unit/groups/network/machines.hpp"

namespace synod::groups::test {
namespace {

using synod::testing::CommunicatorContract;

class GroupWorld final : public synod::testing::CommunicatorWorld {
 public:
  std::unique_ptr<Communicator> make(NodeId id) override { return machines_.make(id.value(), 7); }
  std::string address(NodeId /*id*/) override { return {}; }
  void run() override { machines_.run(); }
  std::size_t payload_bytes_max() override { return 3'000'000; }  // More than a window.

 private:
  Machines machines_;
};

INSTANTIATE_TEST_SUITE_P(Group, CommunicatorContract,
                         ::testing::Values([] { return std::make_unique<GroupWorld>(); }));

}  // namespace
}  // namespace synod::groups::test
