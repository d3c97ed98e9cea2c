#include <synod/testing/database_contract.hpp>

#include "unit/rocksdb/rocksdb_under_test.hpp"

namespace synod::testing {
namespace {

DatabaseFactory rocks_factory(std::string name, const RocksDbOptions& options) {
  return {std::move(name), [options] { return std::make_unique<RocksUnderTest>(options); }};
}

}  // namespace

// One sends files, and the other records.
INSTANTIATE_TEST_SUITE_P(RocksDb, DatabaseContract,
                         ::testing::Values(rocks_factory("real", {}),
                                           rocks_factory("simulated", {.simulated = true})),
                         ::testing::PrintToStringParamName());

}  // namespace synod::testing
