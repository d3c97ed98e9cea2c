// Formats the log of the process with spdlog.
#include <array>
#include <atomic>
#include <memory>
#include <string>

#include <spdlog/logger.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/sink.h>

#include <synod/detail/encoding/json_string.hpp>
#include <synod/log.hpp>
#include <synod/settings.hpp>

namespace synod {
namespace {

enum class LogFormat : std::uint8_t { kText, kJson };

std::atomic<LogFormat> log_format = LogFormat::kText;

// spdlog's own sink for standard error hides a failed write, and holds a lock of stdio while it
// blocks. Only the log's thread uses this one.
class StandardErrorSink final : public spdlog::sinks::sink {
 public:
  void log(const spdlog::details::log_msg& message) override {
    spdlog::memory_buf_t line;
    formatter_->format(message, line);
    has_written_ = write_to_standard_error({line.data(), line.size()});
  }
  void flush() override {}
  void set_pattern(const std::string& pattern) override {
    set_formatter(
        std::make_unique<spdlog::pattern_formatter>(pattern, spdlog::pattern_time_type::utc));
  }
  void set_formatter(std::unique_ptr<spdlog::formatter> formatter) override {
    formatter_ = std::move(formatter);
  }

  [[nodiscard]] bool has_written() const { return has_written_; }

 private:
  std::unique_ptr<spdlog::formatter> formatter_;
  bool has_written_ = false;
};

// The members of the object, after its time and level.
std::string json_members(const LogRecord& record) {
  std::string text;
  if (!record.source.empty()) text += R"("source":)" + json_string(record.source) + ",";
  text += R"("message":)" + json_string(record.text);
  for (const LogField& field : record.fields) {
    const auto* const number = std::get_if<std::uint64_t>(&field.value);
    text += "," + json_string(field.name) + ":" +
            (number != nullptr ? std::to_string(*number)
                               : json_string(std::get<std::string>(field.value)));
  }
  return text;
}

LogWriter spdlog_writer(LogFormat format) {
  const bool is_json = format == LogFormat::kJson;
  const auto sink = std::make_shared<StandardErrorSink>();
  sink->set_pattern(is_json ? R"({"time":"%Y-%m-%dT%H:%M:%S.%eZ","level":"%l",%v})"
                            : "%Y-%m-%dT%H:%M:%S.%eZ %v");
  const auto logger = std::make_shared<spdlog::logger>("synod", sink);
  logger->set_level(spdlog::level::trace);  // write_log() has chosen the records.
  return [logger, sink, is_json](const LogRecord& record) {
    constexpr std::array kLevels = {spdlog::level::debug, spdlog::level::info, spdlog::level::warn,
                                    spdlog::level::err};
    const std::string text = is_json ? json_members(record) : describe(record);
    logger->log(record.time, {}, kLevels[static_cast<std::size_t>(record.level)], text);
    return sink->has_written();
  };
}

void set_log_format(LogFormat format) {
  log_format = format;
  set_log_writer(spdlog_writer(format));
}

}  // namespace

void start_log() {
  set_log_format(LogFormat::kText);
  set_log_level(LogLevel::kInfo);
}

void add_log_settings(Settings& settings) {
  const settings_detail::Number level = {
      [] { return static_cast<std::uint64_t>(log_level()); },
      [](std::uint64_t chosen) { set_log_level(static_cast<LogLevel>(chosen)); }};
  settings.add({.key = "log.level",
                .flags = "--log-level",
                .value_name = "debug|info|warning|error",
                .help = "Log only lines of this level or a higher one (default info)",
                .reload = Reload::kAlways},
               settings_detail::choice(level, {"debug", "info", "warning", "error"}));
  const settings_detail::Number format = {
      [] { return static_cast<std::uint64_t>(log_format.load()); },
      [](std::uint64_t chosen) { set_log_format(static_cast<LogFormat>(chosen)); }};
  settings.add({.key = "log.format",
                .flags = "--log-format",
                .value_name = "text|json",
                .help = "How the log on standard error is written (default text)",
                .reload = Reload::kAlways},
               settings_detail::choice(format, {"text", "json"}));
}

}  // namespace synod
