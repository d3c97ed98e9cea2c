#include "common/network.hpp"

#include <algorithm>
#include <atomic>
#include <functional>
#include <utility>
#include <variant>
#include <vector>

#include <synod/communicator_wrapper.hpp>
#include <synod/in_process_communicator.hpp>
#include <synod/log.hpp>
#include <synod/multicast_communicator.hpp>
#include <synod/status_line.hpp>
#include <synod/tcp_communicator.hpp>
#include <synod/text.hpp>
#include <synod/text_file.hpp>

namespace examples {

struct Tally {
  std::uint64_t connections_opened = 0;
  std::uint64_t rejected = 0;
};

namespace {

using Made = absl::StatusOr<std::unique_ptr<synod::Communicator>>;

Tally tally_of(const synod::TcpStats& stats) {
  return {stats.handshakes_completed, stats.refusals[synod::RefusalReason::kStranger] +
                                          stats.other_versions + stats.frames_damaged +
                                          stats.frames_too_long};
}
Tally tally_of(const synod::MulticastStats& stats) { return {0, stats.damaged + stats.strangers}; }

// Reads a transport's tally. It keeps the last one when the node destroys the transport.
using Meter = std::shared_ptr<std::function<Tally()>>;

class Metered final : public synod::CommunicatorWrapper {
 public:
  Metered(std::unique_ptr<synod::Communicator> transport, Meter meter)
      : CommunicatorWrapper(std::move(transport)), meter_(std::move(meter)) {}
  ~Metered() override {
    *meter_ = [last = (*meter_)()] { return last; };
  }

 private:
  Meter meter_;
};

// The file is read for each message, so a change applies at once.
bool lists(const std::string& file, synod::NodeId node) {
  static std::atomic_flag has_warned;
  const absl::StatusOr<std::string> text = synod::read_text_file(file);
  if (absl::IsInvalidArgument(text.status()) && !has_warned.test_and_set()) {
    synod::write_log(
        {.level = synod::LogLevel::kWarning, .text = std::string(text.status().message())});
  }
  std::string ids = text.value_or("");
  std::ranges::replace(ids, ',', ' ');
  return std::ranges::any_of(synod::split_words(ids), [node](std::string_view id) {
    return parse_number(id, 0, UINT64_MAX) == node.value();
  });
}

}  // namespace

bool is_heartbeat(const synod::Message& message) {
  // A fetch of no rounds only asks how far a node is.
  if (const auto* fetch = std::get_if<synod::protocol::Fetch>(&message))
    return fetch->last < fetch->first;
  if (const auto* answer = std::get_if<synod::protocol::Entries>(&message))
    return answer->entries.empty();
  return std::holds_alternative<synod::protocol::Beat>(message) ||
         std::holds_alternative<synod::protocol::Echo>(message);
}

struct Network::Shared : std::enable_shared_from_this<Shared> {
  template <class Transport>
  Made listen(std::unique_ptr<Transport> transport) {
    if (const absl::Status status = transport->listen(); !status.ok()) return status;
    meters.push_back(std::make_shared<Meter::element_type>(
        [&stats = transport->stats()] { return tally_of(stats); }));
    return std::make_unique<Metered>(std::move(transport), meters.back());
  }

  Made transport(const synod::Strand& strand, const std::string& address,
                 const std::string& listen_at, const synod::Limits& limits) {
    if (switches.transport == "memory") return in_process.connect(strand);
    if (switches.transport == "multicast") {
      const synod::MulticastOptions options{
          .interface = switches.interface, .limits = limits, .allow_plain = switches.allow_plain};
      return listen(std::make_unique<synod::MulticastCommunicator>(strand, address, options));
    }
    const synod::TcpOptions options{.limits = limits,
                                    .redial_max = std::chrono::milliseconds(250),
                                    .tls = switches.tls,
                                    .listen = listen_at,
                                    .allow_plain = switches.allow_plain};
    return listen(std::make_unique<synod::TcpCommunicator>(strand, address, options));
  }

  Made make(const synod::Strand& strand, const std::string& address, const std::string& listen_at,
            const synod::Limits& limits) {
    Made made = transport(strand, address, listen_at, limits);
    if (!made.ok()) return made;
    synod::FaultOptions faults = switches.faults;
    if (!switches.cut_file.empty()) faults.is_cut = std::bind_front(lists, switches.cut_file);
    faults.on_loss = [self = shared_from_this()](const synod::Received& lost) {
      self->counters.count_loss(lost.message);
    };
    return synod::with_tracer(
        synod::with_faults(*std::move(made), strand, std::move(faults)),
        [self = shared_from_this()](const synod::Traffic& traffic) { self->trace(traffic); });
  }

  void trace(const synod::Traffic& traffic) {
    counters.count(traffic);
    if (switches.verbosity > (is_heartbeat(traffic.message) ? 1u : 0u)) {
      log_line(synod::one_line(switches.wording(traffic)));
    }
  }

  std::uint64_t sum(std::uint64_t Tally::* figure) const {
    std::uint64_t total = 0;
    for (const Meter& meter : meters) total += (*meter)().*figure;
    return total;
  }

  Switches switches;
  synod::InProcessNetwork in_process;
  Counters counters;
  std::vector<Meter> meters;
};

Network::Network(Switches switches) : shared_(std::make_shared<Shared>()) {
  shared_->switches = std::move(switches);
}

synod::CommunicatorFactory Network::at(std::string address, std::string listen) {
  return [shared = shared_, address = std::move(address),
          listen = std::move(listen)](const synod::HostContext& context) {
    return shared->make(context.strand, address, listen, context.limits);
  };
}

Made Network::connect(const synod::Strand& strand, const std::string& address) {
  return shared_->make(strand, address, {}, {});
}

Counters& Network::counters() { return shared_->counters; }
std::uint64_t Network::connections_opened() const {
  return shared_->sum(&Tally::connections_opened);
}
std::uint64_t Network::rejected() const { return shared_->sum(&Tally::rejected); }

}  // namespace examples
