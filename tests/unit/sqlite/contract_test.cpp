#include <synod/testing/database_contract.hpp>

#include "unit/sqlite/sqlite_under_test.hpp"

namespace synod::testing {
namespace {

DatabaseFactory sqlite_factory(std::string name, const SqliteOptions& options) {
  return {std::move(name), [options] { return std::make_unique<SqliteUnderTest>(options); }};
}

}  // namespace

// With so short a log, checkpoints run all the time.
INSTANTIATE_TEST_SUITE_P(Sqlite, DatabaseContract,
                         ::testing::Values(sqlite_factory("real", {.wal_bytes_max = 256 << 10}),
                                           sqlite_factory("simulated", {.simulated = true})),
                         ::testing::PrintToStringParamName());

}  // namespace synod::testing
