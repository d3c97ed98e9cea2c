// synod-abcast acceptor|proposer|learner
#include <limits>
#include <utility>

#include "broadcast/src/member.hpp"
#include "broadcast/src/program.hpp"
#include "common/exit_status.hpp"

namespace broadcast {
namespace {

constexpr std::uint64_t kUnlimited = std::numeric_limits<std::uint64_t>::max();

// Decides which values a learner prints, and how.
class Printer {
 public:
  explicit Printer(Life& life) : life_(life) {}

  void add_options(examples::CommandLine& line) {
    line.flag("--with-instance", "Print each value's instance and a space before it",
              with_instance_);
    line.number({"--from", "N", "Print the values from this instance on"}, from_, 1, kUnlimited);
    line.flag("--no-catch-up", "Skip the values that were decided before the start", skips_old_);
    line.number({"--stop-after", "N", "End after so many values"}, values_max_, 1, kUnlimited);
  }

  [[nodiscard]] bool skips_old() const { return skips_old_; }
  void begin_after(std::uint64_t instance) {
    skips_old_ = false;
    from_ = std::max(from_, instance + 1);
  }
  [[nodiscard]] std::uint64_t printed() const { return printed_; }

  void print(const Delivery& delivery) {
    if (skips_old_ || delivery.instance < from_ || life_.is_over()) return;
    const std::string prefix = with_instance_ ? std::to_string(delivery.instance) + " " : "";
    text_.clear();
    for_each_value(delivery.lines, [&](std::string_view value) {
      if (printed_ == values_max_) return;
      ++printed_;
      text_.append(prefix).append(value).push_back('\n');
    });
    life_.print(text_);
    if (printed_ == values_max_) life_.finish(examples::kFine);
  }

 private:
  Life& life_;
  bool with_instance_ = false;
  bool skips_old_ = false;
  std::uint64_t from_ = 0;
  std::uint64_t values_max_ = kUnlimited;
  std::uint64_t printed_ = 0;
  std::string text_;
};

// Both options set the one time that Synod has for this.
void add_timing_options(examples::CommandLine& line, MemberOptions& options) {
  line.add({"--heartbeat", "MS", "The time between the leader's heartbeats (default 50)"},
           [&options](const std::string& value) {
             const auto time = examples::parse_number(value, 5, 60'000);
             if (time.has_value()) options.election = std::chrono::milliseconds(4 * *time);
             return time.has_value() ? "" : "milliseconds from 5 to 60000";
           });
  // Proposers take turns in a fixed order, so they need no random time from a range.
  line.add(
      {"--election", "MS",
       "The silence after which another proposer takes over (default 200). Sets --heartbeat to a "
       "quarter of this. Of a range such as 200-400, only the lower end counts"},
      [&options](const std::string& value) {
        const std::size_t dash = value.find('-');
        const auto time = examples::parse_number(value.substr(0, dash), 20, 240'000);
        const auto last = examples::parse_number(value.substr(dash + 1), 20, 240'000);
        if (!time.has_value() || last < time) return "milliseconds from 20 to 240000";
        options.election = std::chrono::milliseconds(*time);
        return "";
      });
}

void add_cluster_id(examples::CommandLine& line, MemberOptions& options) {
  line.add(
      {"--cluster-id", "ID", "Join only the broadcast with this id, and never begin a new one"},
      [&options](const std::string& value) {
        const bool is_sound = synod::parse_cluster_id(value, options.cluster_id);
        return is_sound ? "" : "the 16 hexadecimal digits that each process logs at its start";
      });
}

std::string description_of(Role role) {
  if (role == Role::kAcceptor) return "Votes on the order of the values. A majority must run.";
  if (role == Role::kProposer) return "Proposes the clients' values while it leads.";
  return "Prints the decided values in their order, one on each line.";
}

}  // namespace

int run_member(Role role, const Arguments& arguments) {
  Setup setup(to_string(role), description_of(role), role);
  MemberOptions options{.log = examples::log_line};
  Life life;
  Printer printer(life);
  add_timing_options(setup.line, options);
  add_cluster_id(setup.line, options);
  if (role == Role::kLearner) {
    printer.add_options(setup.line);
    options.deliver = [&printer](const Delivery& delivery) { printer.print(delivery); };
  } else if (role == Role::kProposer) {
    setup.line.number(
        {"--batch-bytes", "N", "Stop adding instances to a 2A at N bytes (default 24576)"},
        options.batch_bytes, 1, 1u << 20);
    setup.line.number({"--window", "N", "At most N open instances (default 64)"}, options.window, 1,
                      64);
  }
  if (const std::optional<int> status = setup.read(arguments)) return *status;

  life.name = setup.process.name();
  const examples::Network network(setup.switches);
  Member member(life.io, setup.process, setup.config, setup.switches, network, std::move(options));
  member.start(
      [&](const absl::Status& why) {
        life.finish(examples::kCannotStart, std::string(why.message()));
      },
      [&](const absl::Status& why) { life.finish(examples::kFailed, std::string(why.message())); });
  if (printer.skips_old()) {
    member.find_present([&](std::uint64_t instance) {
      printer.begin_after(instance);
      examples::log_line(life.name + ": prints the values after instance " +
                         std::to_string(instance));
    });
  }
  if (role == Role::kLearner) life.end_with_the_reader();
  const auto report = [&](auto done) {
    member.report([&printer, done](examples::Figures figures) {
      figures.delivered = printer.printed();
      done(figures);
    });
  };
  return life.run(setup.switches, network, report, [&] { member.stop(); });
}

}  // namespace broadcast
