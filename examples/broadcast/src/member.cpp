#include "broadcast/src/member.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <asio/steady_timer.hpp>
#include <synod/node.hpp>

#include "broadcast/src/reception.hpp"
#include "broadcast/src/wording.hpp"

namespace broadcast {
namespace {

constexpr const char* kLoopbackHint =
    ". All processes need the same configuration. If some run on other machines, set `interface`";

synod::NodeOptions node_options(const Process& process, const Config& config,
                                const MemberOptions& own, bool is_durable) {
  synod::NodeOptions options;
  options.id = process.node();
  options.cluster = config.cluster;
  options.cluster_id = own.cluster_id;
  options.members = config.members();
  options.found_by_quorum = true;                 // Some processes of the list never start.
  options.tuning.acceptances_to_learners = true;  // 2B goes straight to the learners.
  options.founding_delay = own.founding_delay;
  options.found = synod::Found::kAutomatically;
  options.tuning.quorum_timeout = options.tuning.campaign_timeout = options.tuning.idle_interval =
      own.election;
  options.tuning.retransmit_after = options.tuning.back_off = own.election / 10;
  options.limits.window_max = own.window;
  options.limits.batch_bytes_max = static_cast<std::uint32_t>(own.batch_bytes);
  options.limits.fetch_bytes_max = options.limits.snapshot_chunk_bytes = 56u << 10;
  options.limits.promise_page_bytes_max = 24u << 10;
  if (!is_durable) options.tuning.snapshot_every_bytes = 0;  // There is no journal to shorten.
  return options;
}

// Only acceptors need a memory.
examples::Switches switches_for(const Process& process, examples::Switches switches) {
  if (process.role != Role::kAcceptor) switches.data_dir.clear();
  return switches;
}

}  // namespace

class Member::Implementation {
 public:
  Implementation(asio::io_context& io, const Process& process, const Config& config,
                 const examples::Switches& switches, examples::Network network,
                 MemberOptions options)
      : process_(process),
        members_(config.members().size()),
        stays_on_this_machine_(config.transport == "multicast" && config.interface == "127.0.0.1"),
        switches_(switches_for(process, switches)),
        options_(std::move(options)),
        pause_(io),
        waiting_(io),
        node_(io, node_options(process, config, options_, switches_.is_durable()),
              with_reception(network.at(config.address(process))),
              storage_of(switches_, "acceptor-" + std::to_string(process.number))) {
    node_.local().deliver = options_.deliver;
    node_.on_event([this](const synod::Event& event) { on(event); });
  }

  void start(Done failed, Done ended) {
    node_.async_start([=, this](const absl::Status& status) {
      status.ok() ? node_.async_wait_stopped(ended) : failed(status);
    });
  }

  void stop() {
    is_stopping_ = true;
    pause_.cancel();
    waiting_.cancel();
    node_.async_shut_down([](const absl::Status&) {});
  }

  void find_present(std::function<void(std::uint64_t)> done) {
    // Inside the read, so the node delivers nothing between the read and the call.
    const auto tell = [=, this](const Sequence&) {
      done(node_.view().applied.value());
      return true;
    };
    node_.async_read(tell, [=, this](const absl::StatusOr<bool>& read) {
      if (read.ok() || is_stopping_) return;
      pause_.expires_after(options_.election);
      pause_.async_wait([=, this](const asio::error_code&) { find_present(done); });
    });
  }

  void report(std::function<void(const examples::Figures&)> done) {
    node_.async_status([=, this](const synod::NodeStatus& status) {
      examples::Figures figures = figures_of(to_string(process_.role), status, switches_);
      figures.id = process_.number;
      figures.leader = Process::of(status.leader.id()).number;
      done(figures);
    });
  }

 private:
  synod::CommunicatorFactory with_reception(synod::CommunicatorFactory inner) {
    if (process_.role != Role::kProposer) return inner;
    return [this, inner = std::move(inner)](const synod::HostContext& context) mutable {
      auto made = inner(context);
      if (!made.ok()) return made;
      made = std::make_unique<Reception>(
          *std::move(made),
          Reception::Log{.leads = [this] { return leads_; },
                         .append = std::bind_front(&Implementation::append, this)});
      return made;
    };
  }

  // The client repeats a batch that fails, perhaps to another leader.
  void append(Batch batch, Reception::Done done) {
    synod::AppendOptions options;
    options.importance = synod::Importance::kMaintainLeadership;
    options.retry = once_;
    node_.async_append(std::move(batch), options,
                       [done](const absl::StatusOr<std::uint64_t>& count) {
                         done(count.ok() ? std::optional(*count) : std::nullopt);
                       });
  }

  void on(const synod::Event& event) {
    if (const auto* changed = std::get_if<synod::LeaderChanged>(&event)) {
      const bool has_led = std::exchange(leads_, changed->leader.is_self());
      if (leads_ != has_led) log(leads_ ? "leads" : "no longer leads");
      // After a recovery an acceptor leads at first, but it serves no clients.
      const Process leader = Process::of(changed->leader.id());
      if (changed->leader.is_another() && leader.role == Role::kProposer)
        log("follows " + leader.name());
    } else if (const auto* part = std::get_if<synod::ParticipationChanged>(&event)) {
      if (part->after == synod::Participation::kActive) announce();
      const bool is_alone =
          part->reason == synod::PassiveReason::kGenesis && stays_on_this_machine_;
      log_if_it_lasts(part->detail + (is_alone ? kLoopbackHint : ""));
    } else if (std::holds_alternative<synod::Warning>(event) ||
               std::holds_alternative<synod::Violation>(event) ||
               std::holds_alternative<synod::Ejected>(event)) {
      log(describe(event));
    }
  }

  void announce() {
    node_.async_status([this](const synod::NodeStatus& status) {
      log("belongs to cluster " + synod::to_string(status.cluster_id));
      const synod::GenesisMap* const founded = node_.view().genesis;
      if (founded != nullptr && founded->members.size() != members_) {
        log("warning: the broadcast has " + std::to_string(founded->members.size()) +
            " acceptors, proposers and learners, but this process is configured for " +
            std::to_string(members_) + ". Check that all processes have the same counts");
      }
      log("ready");
    });
  }

  // At each start a node waits for a moment. That needs no explanation.
  void log_if_it_lasts(const std::string& why) {
    waiting_.expires_after(std::chrono::seconds(2));
    if (why.empty() || is_stopping_) return;
    waiting_.async_wait([=, this](const asio::error_code& cancelled) {
      if (!cancelled) log(why);
    });
  }

  void log(const std::string& text) const {
    if (options_.log) options_.log(process_.name() + ": " + with_role_names(text));
  }

  const Process process_;
  const std::size_t members_;
  const bool stays_on_this_machine_;
  const examples::Switches switches_;
  const MemberOptions options_;
  const std::shared_ptr<synod::RetryPolicy> once_ = synod::do_not_retry();
  asio::steady_timer pause_;
  asio::steady_timer waiting_;
  bool leads_ = false;
  bool is_stopping_ = false;
  synod::Node<Sequence> node_;
};

Member::Member(asio::io_context& io, const Process& process, const Config& config,
               const examples::Switches& switches, examples::Network network, MemberOptions options)
    : implementation_(std::make_unique<Implementation>(io, process, config, switches,
                                                       std::move(network), std::move(options))) {}
Member::~Member() = default;
void Member::start(Done failed, Done ended) {
  implementation_->start(std::move(failed), std::move(ended));
}
void Member::stop() { implementation_->stop(); }
void Member::find_present(std::function<void(std::uint64_t)> done) {
  implementation_->find_present(std::move(done));
}
void Member::report(std::function<void(const examples::Figures&)> done) {
  implementation_->report(std::move(done));
}

}  // namespace broadcast
