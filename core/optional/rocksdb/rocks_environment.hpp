// File: rocks_environment.hpp
//
// What stands between a real RocksDB and its files.
#pragma once

#include <memory>
#include <string>

#include <rocksdb/env.h>

namespace synod::detail {

// Whether the system lacked space or descriptors. RocksDB keeps only the text of an errno.
[[nodiscard]] bool is_rocks_shortage(const ::rocksdb::Status& status);

// Like `target`, which outlives it, for the one database in `directory`. There are two differences:
// - A write-ahead log is durable before the next one exists. Recovery does not notice that an older
//   log lacks its last records, so a power cut could otherwise take commits from the middle.
// - RocksDB recovers from each shortage. By itself, it takes most for errors that never pass.
[[nodiscard]] std::unique_ptr<::rocksdb::Env> rocks_environment(::rocksdb::Env* target,
                                                                const std::string& directory);

}  // namespace synod::detail
