// One connection's watched keys, and its requests between MULTI and EXEC.
#pragma once

#include <map>

#include "store/server/draft.hpp"

namespace store {

class Transaction {
 public:
  [[nodiscard]] bool is_open() const { return queue_.has_value(); }
  [[nodiscard]] std::int64_t queued() const { return is_open() ? queue_->count : -1; }
  [[nodiscard]] std::size_t held() const { return watch_bytes_ + (is_open() ? queue_->held() : 0); }
  // Whether a new transaction would run whatever other clients do.
  [[nodiscard]] bool is_blank() const { return !is_open() && watches_.empty() && refusal_.empty(); }

  void watch(Watch watch);
  // A WATCH failed, and the client may have sent EXEC already. The key counts as changed until the
  // client watches it again.
  void lose_watch(std::uint8_t database, Text key) { watch({std::string(key), 0, true, database}); }
  void open();
  void add(const Command* command, Text request);
  void on_refused_request();
  // Ends the transaction and the watches. Throws an Error if it must not run.
  [[nodiscard]] Draft finish();

 private:
  std::optional<Draft> queue_;
  std::map<std::pair<std::uint8_t, std::string>, Watch> watches_;  // By database and key.
  std::size_t watch_bytes_ = 0;
  Text refusal_;
};

}  // namespace store
