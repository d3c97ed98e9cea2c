// Keeps the log readable when thousands of groups have the same trouble.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include <synod/log.hpp>

namespace synod::groups {

// Records are alike if they have one level, and their texts begin alike but for numbers. Of those
// in one minute, it keeps the first three, and then the 10th, the 100th and so on. So it needs no
// timer, and the log still shows how many there were. Any thread may call it.
class LogThinner {
 public:
  // If others are left out before or after the record, it adds that to its text.
  [[nodiscard]] bool keeps(LogRecord& record);

 private:
  std::mutex mutex_;
  std::chrono::system_clock::time_point since_;
  std::map<std::string, std::uint64_t> counts_;
};

}  // namespace synod::groups
