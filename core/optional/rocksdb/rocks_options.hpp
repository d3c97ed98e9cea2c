// File: rocks_options.hpp
//
// RocksDB's options for a state on disk.
#pragma once

#include <rocksdb/options.h>

#include <synod/rocksdb.hpp>

namespace synod::detail {

// The memory that they take does not grow with the data.
[[nodiscard]] ::rocksdb::Options rocks_options_of(const RocksDbOptions& options);

}  // namespace synod::detail
