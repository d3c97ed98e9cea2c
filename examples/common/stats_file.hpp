// The file of --stats: one JSON object, replaced each second, on SIGUSR1, and at the end.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include <absl/status/status.h>
#include <asio/any_io_executor.hpp>
#include <synod/node_status.hpp>

#include "common/network.hpp"

namespace examples {

// What a process says about itself, besides its traffic.
struct Figures {
  std::string role;
  std::uint64_t id = 0;
  std::string ballot = "0.0";  // The highest that it promised.
  std::uint64_t leader = 0;    // 0: it knows none.
  std::uint64_t decided = 0;   // Rounds.
  std::uint64_t delivered = 0;
  std::uint64_t fsyncs = 0;  // Writes of the journal, each with one sync.
};

// The caller fills in `delivered`, and replaces the ids if it numbers its processes differently.
[[nodiscard]] Figures figures_of(std::string role, const synod::NodeStatus& status,
                                 const Switches& switches);

// For a program with one thread. Without a path it does nothing.
class StatsFile {
 public:
  // Calls its argument with the present figures, at once or later.
  using Source = std::function<void(std::function<void(const Figures&)>)>;

  StatsFile(const asio::any_io_executor& executor, std::string path, Network network,
            Source source);
  ~StatsFile() { stop(); }
  StatsFile(const StatsFile&) = delete;
  StatsFile& operator=(const StatsFile&) = delete;

  // Fails if the file cannot be written.
  [[nodiscard]] absl::Status start();
  // Writes the file for the last time. Afterwards the executor has no more work from this object.
  void finish();

 private:
  class Writer;
  void stop();

  std::shared_ptr<Writer> writer_;
};

}  // namespace examples
