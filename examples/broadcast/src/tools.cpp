// synod-abcast demo|sniff|check-config
#include <chrono>
#include <iostream>
#include <random>
#include <set>
#include <utility>

#include <asio/ip/address.hpp>
#include <asio/steady_timer.hpp>
#include <synod/multicast_communicator.hpp>
#include <synod/status_line.hpp>
#include <synod/text.hpp>

#include "broadcast/src/program.hpp"
#include "broadcast/src/topology.hpp"
#include "broadcast/src/wording.hpp"
#include "common/addresses.hpp"
#include "common/exit_status.hpp"

namespace broadcast {
namespace {

// Listens at one group.
class Sniffer final : private synod::Receiver {
 public:
  Sniffer(Life& life, const Config& config, const std::string& group, bool shows_heartbeats)
      : life_(life),
        shows_heartbeats_(shows_heartbeats),
        communicator_(synod::Strand(life.io.get_executor()), group,
                      {.interface = config.interface, .allow_plain = true}) {  // It only reads.
    if (const absl::Status joined = communicator_.listen(); !joined.ok()) {
      life.finish(examples::kCannotStart, std::string(joined.message()));
      return;
    }
    const synod::NodeId own_id(1ull << 62 | std::random_device()());
    communicator_.overhear(std::bind_front(&Sniffer::show, this));
    communicator_.start({synod::ClusterId::of(config.cluster), own_id, {}}, *this);
  }
  void stop() { communicator_.stop(); }

 private:
  void receive(std::span<synod::Received> /*received*/) override {}
  void warn(std::string text) override { examples::log_line("warning: " + text); }

  void show(const synod::Received& received, std::span<const synod::NodeId> to) {
    if (examples::is_heartbeat(received.message) && !shows_heartbeats_) return;
    life_.print(line_of({received.from, true, to, received.message}) + "\n");
  }

  Life& life_;
  const bool shows_heartbeats_;
  synod::MulticastCommunicator communicator_;
};

// The addresses of a role, each once. Clients that their lines do not count share the last group.
std::set<std::string> groups_of(const Config& config, Role role) {
  std::set<std::string> groups;
  for (const Config::Line& line : config.lines[static_cast<std::size_t>(role)]) {
    groups.insert(line.host + ":" + std::to_string(line.port));
  }
  return groups;
}

// A start accepts such a name or address, because journals may hold it.
std::string slip_in_config(const Config& config) {
  if (config.cluster.find_first_of("\"'$") != std::string::npos)
    return "the cluster's name has a quotation mark or a variable: write the plain name";
  if (config.transport == "multicast") return examples::refusal_of_interface(config.interface);
  for (const synod::Member& member : config.members()) {
    const auto place = examples::parse_host_and_port(member.address);
    asio::error_code named;
    if (place && asio::ip::make_address(place->host, named).is_unspecified() && !named) {
      return "no other machine can dial " + Process::of(member.id).name() + " at " +
             synod::quote_text(member.address) + ": give the name or the address of its machine";
    }
  }
  return {};
}

}  // namespace

int run_sniffer(const Arguments& arguments) {
  Setup setup("sniff", "Prints the messages in the multicast groups.", std::nullopt);
  add_verbosity(setup.line, setup.switches.verbosity, "Also print heartbeats");
  std::optional<Role> only;
  setup.line.add({"--group", "ROLE", "Listen only at the group of this role"},
                 [&only](const std::string& value) {
                   only = parse_role(value);
                   return only.has_value() ? "" : "acceptors, proposers, learners or clients";
                 });
  if (const std::optional<int> status = setup.read(arguments)) return *status;
  if (setup.config.transport != "multicast") {
    return setup.line.refuse("only multicast can be sniffed: start the processes with -v instead");
  }
  std::set<std::string> groups;
  for (const Role role : kRoles) {
    if (only.value_or(role) == role) groups.merge(groups_of(setup.config, role));
  }
  Life life;
  std::vector<std::unique_ptr<Sniffer>> sniffers;
  for (const std::string& group : groups) {
    sniffers.push_back(
        std::make_unique<Sniffer>(life, setup.config, group, setup.switches.verbosity > 0));
    if (!life.is_over()) examples::log_line("listening at " + group);
  }
  return life.run({}, examples::Network({}), nullptr, [&] {
    for (const auto& sniffer : sniffers) sniffer->stop();
  });
}

int check_config(const Arguments& arguments) {
  Setup setup("check-config", "Prints what a configuration file means.", std::nullopt);
  if (const std::optional<int> status = setup.read(arguments)) return *status;
  const Config& config = setup.config;
  if (const std::string slip = slip_in_config(config); !slip.empty())
    return setup.line.refuse(slip);
  const bool is_multicast = config.transport == "multicast";
  std::cout << "cluster " << config.cluster << ", over " << config.transport
            << (is_multicast ? " on " + config.interface : "") << '\n';
  for (const synod::Member& member : config.members()) {
    std::cout << Process::of(member.id).name() << " is node " << member.id.value() << " at "
              << member.address << '\n';
  }
  std::cout << "client N is node " << Process{Role::kClient, 0}.node().value() << "+N"
            << (is_multicast ? ", client 1 at " + config.address({Role::kClient, 1}) : "") << '\n';
  const std::uint64_t acceptors = config.count(Role::kAcceptor);
  std::cout << "a majority is " << acceptors / 2 + 1 << " of " << acceptors << " acceptors\n";
  return examples::kFine;
}

int run_demo(const Arguments& arguments) {
  examples::CommandLine line(
      "synod-abcast demo", "Runs all roles in one process, and prints what each learner delivers.");
  TopologyOptions options;
  std::vector<std::string> values;
  std::uint64_t timeout = 30;
  line.texts({"--submit", "TEXT", "The values. The clients take turns", "", true}, values);
  line.number({"--acceptors", "N", "The number of acceptors (default 3)"}, options.acceptors, 1,
              62);
  line.number({"--proposers", "N", "The number of proposers (default 2)"}, options.proposers, 1,
              62);
  line.number({"--learners", "N", "The number of learners (default 2)"}, options.learners, 1, 62);
  line.number({"--clients", "N", "The number of clients (default 1)"}, options.clients, 1, 64);
  line.number({"--timeout", "S", "Give up after so many seconds (default 30)"}, timeout, 1, 86'400);
  add_transport_switches(line, options.switches, {"memory", "multicast", "tcp"});
  add_insecure_switch(line, options.switches);
  synod::add_log_settings(line);
  add_testing_switches(line, options.switches);
  options.switches.wording = line_of;
  if (const std::optional<int> status = line.parse(arguments)) return *status;

  Life life;
  std::uint64_t delivered = 0;
  options.config.cluster = "demo";
  options.deliver = [&](std::uint64_t /*learner*/, std::string_view value) {
    life.print(std::string(value) + "\n");
    if (++delivered == values.size() * options.learners) life.finish(examples::kFine);
  };
  options.fail = [&](const absl::Status& why) {
    life.finish(examples::kCannotStart, std::string(why.message()));
  };
  const auto started = Topology::start(life.io, options);
  if (!started.ok()) return line.refuse(std::string(started.status().message()));
  Topology& topology = **started;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const absl::Status taken = topology.submit(values[i], 1 + i % options.clients);
    if (!taken.ok()) life.finish(examples::kWrongUsage, std::string(taken.message()));
  }
  asio::steady_timer patience(life.io, std::chrono::seconds(timeout));
  patience.async_wait([&](const asio::error_code&) {
    life.finish(examples::kFailed,
                "the values were not delivered in time: lower --loss, or raise --timeout");
  });
  const auto report = [&](auto done) {
    topology.report([&delivered, done](examples::Figures figures) {
      figures.role = "demo";
      figures.delivered = delivered;
      done(figures);
    });
  };
  return life.run(options.switches, topology.network(), report, [&] {
    patience.cancel();
    topology.stop();
  });
}

}  // namespace broadcast
