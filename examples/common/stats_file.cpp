#include "common/stats_file.hpp"

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <utility>

#include <asio/signal_set.hpp>
#include <asio/steady_timer.hpp>
#include <nlohmann/json.hpp>

#include "common/stats_path.hpp"

namespace examples {

Figures figures_of(std::string role, const synod::NodeStatus& status, const Switches& switches) {
  return {.role = std::move(role),
          .id = status.id.value(),
          .ballot = synod::to_string(status.promised),
          .leader = status.leader.id().value(),
          .decided = status.applied.value(),
          .fsyncs = switches.is_durable() ? status.stats.writes : 0};
}

class StatsFile::Writer : public std::enable_shared_from_this<Writer> {
 public:
  Writer(const asio::any_io_executor& executor, std::string path, Network network, Source source)
      : path_(std::move(path)),
        network_(std::move(network)),
        source_(std::move(source)),
        timer_(executor),
        signals_(executor, SIGUSR1) {}

  absl::Status start() {
    if (const std::string why = refusal_of_stats_file(path_); !why.empty())
      return absl::InvalidArgumentError(why);
    if (!replace("{}"))
      return absl::UnavailableError("cannot write " + path_ + ": " + std::strerror(errno));
    // The signal must not make a blocked write of the program fail.
    struct sigaction action = {};
    sigaction(SIGUSR1, nullptr, &action);
    action.sa_flags |= SA_RESTART;
    sigaction(SIGUSR1, &action, nullptr);
    is_running_ = true;
    wait_for_time();
    wait_for_signal();
    return absl::OkStatus();
  }

  void update() {
    if (!is_running_) return;
    source_([self = shared_from_this()](const Figures& figures) { self->write(figures); });
  }

  void stop() {
    is_running_ = false;
    timer_.cancel();
    signals_.cancel();
  }

 private:
  void wait_for_time() {
    timer_.expires_after(std::chrono::seconds(1));
    timer_.async_wait([self = shared_from_this()](const asio::error_code&) {
      self->update();
      if (self->is_running_) self->wait_for_time();
    });
  }

  void wait_for_signal() {
    signals_.async_wait([self = shared_from_this()](const asio::error_code&, int) {
      self->update();
      if (self->is_running_) self->wait_for_signal();
    });
  }

  void write(const Figures& figures) {
    nlohmann::json stats = {{"role", figures.role},
                            {"id", figures.id},
                            {"ballot", figures.ballot},
                            {"leader", figures.leader},
                            {"decided", figures.decided},
                            {"delivered", figures.delivered},
                            {"fsyncs", figures.fsyncs},
                            {"connections_opened", network_.connections_opened()},
                            {"rejected", network_.rejected()},
                            {"messages", nlohmann::json::object()}};
    for (const auto& [type, counts] : network_.counters().types()) {
      stats["messages"][type] = {{"tx", counts.sent},
                                 {"rx", counts.received},
                                 {"retx", counts.repeated},
                                 {"lost", counts.lost}};
    }
    const bool is_written =
        replace(stats.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
    if (std::exchange(was_written_, is_written) && !is_written)
      log_line("warning: cannot write " + path_ + ": " + std::strerror(errno));
  }

  // A reader sees the old file or the new one, never half of it.
  bool replace(const std::string& text) const {
    const std::string draft = path_ + ".new";
    std::ofstream out(draft);
    out << text << '\n';
    out.close();
    return !out.fail() && std::rename(draft.c_str(), path_.c_str()) == 0;
  }

  std::string path_;
  Network network_;
  Source source_;
  asio::steady_timer timer_;
  asio::signal_set signals_;
  bool is_running_ = false;
  bool was_written_ = true;
};

StatsFile::StatsFile(const asio::any_io_executor& executor, std::string path, Network network,
                     Source source) {
  if (path.empty()) return;
  writer_ =
      std::make_shared<Writer>(executor, std::move(path), std::move(network), std::move(source));
}

absl::Status StatsFile::start() { return writer_ != nullptr ? writer_->start() : absl::OkStatus(); }

void StatsFile::finish() {
  if (writer_ != nullptr) writer_->update();
  stop();
}

void StatsFile::stop() {
  if (writer_ != nullptr) writer_->stop();
}

}  // namespace examples
