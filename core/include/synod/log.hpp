// File: log.hpp
//
// The log of a process: records with a level, a time and fields. A thread of its own writes them,
// so logging never blocks a node. Any thread may call these functions.
//
//   node.on_event([id](const synod::Event& event) {
//     if (synod::is_notable(event)) synod::write_log(synod::log_record(id, event));
//   });
//
// An observer must not block, because it runs on the node's thread. See docs/how-to/monitoring.md.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include <synod/event.hpp>
#include <synod/types.hpp>

namespace synod {

// How much attention a record needs.
enum class LogLevel : std::uint8_t {
  kDebug,    // Of use while you look for a fault.
  kInfo,     // A normal change, or the end of a problem.
  kWarning,  // A problem that an operator should look at.
  kError,    // The node cannot start, has stopped, or has dropped its state.
};
// "debug", "info", "warning" or "error".
[[nodiscard]] std::string_view to_string(LogLevel level);

// A value that a program can read without parsing the record's text.
struct LogField {
  std::string name;                                // In snake_case.
  std::variant<std::uint64_t, std::string> value;  // Text may contain any bytes.
  SYNOD_PRINTED(name, value);
};

// One line of a log.
struct LogRecord {
  LogLevel level = LogLevel::kInfo;   // Decides whether the log keeps it.
  std::string source = {};            // Who speaks, such as "node 1". May be empty.
  std::string text = {};              // For a person, without the level. May contain any bytes.
  std::vector<LogField> fields = {};  // Each name once.
  // By the machine's clock.
  std::chrono::system_clock::time_point time = std::chrono::system_clock::now();
  SYNOD_PRINTED(level, source, text, fields, time);
};

// The record of an event at `node`. A Warning that reports the end of a problem is kInfo.
[[nodiscard]] LogRecord log_record(NodeId node, const Event& event);
// The level of that record.
[[nodiscard]] LogLevel level_of(const Event& event);
// "node 1: warning: the text", without the time. Control characters become spaces.
[[nodiscard]] std::string describe(const LogRecord& record);

// Queues the record, unless its level is too low. It drops the record if 4 MiB of them wait.
void write_log(LogRecord record);
// The lowest level that the log keeps. It is kWarning at first.
void set_log_level(LogLevel level);
// The level that was set last.
[[nodiscard]] LogLevel log_level();
// Waits at most `patience`, and returns whether all records are written. A process that exits
// normally waits up to a second by itself.
bool flush_log(Duration patience);
// How many records found the queue full, or could not be written.
[[nodiscard]] std::uint64_t dropped_log_records();

// Writes one record, and returns false if it could not. It runs on the log's thread, and may block.
using LogWriter = std::function<bool(const LogRecord&)>;
// Null restores the default, which writes the time and describe() to standard error.
void set_log_writer(LogWriter writer);
// For a LogWriter: writes `line`, which ends in a newline. It may block. After a failure in the
// middle of a line, the next call begins a new one.
[[nodiscard]] bool write_to_standard_error(std::string_view line);

SYNOD_PRINTS_AS(LogLevel, to_string);

}  // namespace synod
