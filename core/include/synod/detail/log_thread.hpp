// File: log_thread.hpp
//
// Lets a server log while the system has no thread to give. Not for applications.
#pragma once

namespace synod {

// While one exists, the log of the process keeps its thread between records.
class LogThreadHold {
 public:
  LogThreadHold();
  ~LogThreadHold();
  LogThreadHold(const LogThreadHold&) = delete;
  LogThreadHold& operator=(const LogThreadHold&) = delete;
};

}  // namespace synod
