#include "store/server/jobs/reporter.hpp"

namespace store {
namespace {

constexpr std::size_t kCountBytesPerReport = 256u << 10;
constexpr std::size_t kTicketsPerReport = 100'000;

}  // namespace

void Reporter::note_count(Topic topic, const std::string& name) {
  if (backend_.version() == 0) return;  // The first report after the upgrade has all counts.
  changed_.emplace(topic, name);
  on_note();
}

void Reporter::note_left(std::uint64_t ticket) {
  if (left_.size() < kTicketsPerReport) left_.push_back(ticket);  // The others count as ended.
  on_note();
}

void Reporter::hold(Client& client) {
  client.awaited_report = edition_;
  held_.insert(client.id);
}

void Reporter::on_tick(bool leads) {
  if (backend_.version() == 0) {
    ticks_ = kTicksPerReport;  // The first report follows the upgrade at once.
    return;
  }
  waiters_.wake_unqueued_pops();
  is_looking_ = false;  // The last inspect() may have found no state.
  ticks_ = std::min(ticks_ + 1, kTicksPerReport);
  backend_.inspect([this, leads](const Store& store) {
    const Presence& presence = store.presence();
    leads ? forget_silent(presence) : silences_.clear();
    is_due_ |= ticks_ == kTicksPerReport &&
               !(subscriptions_.is_empty() && presence.tickets_of(process_).empty());
    send(presence);
  });
}

void Reporter::on_note() {
  ++notes_;
  is_due_ = true;
  send_soon();
}

void Reporter::send_soon() {
  if (!is_due_ || is_sending_ || std::exchange(is_looking_, true)) return;
  backend_.inspect([this](const Store& store) {
    is_looking_ = false;
    send(store.presence());
  });
}

void Reporter::send(const Presence& presence) {
  if (!is_due_ || is_sending_) return;
  const auto known = presence.processes.find(process_);
  const bool follows = known != presence.processes.end() && known->second.report == last_report_ &&
                       last_report_ != 0;
  if (!follows) {  // The state has missed a report, or has forgotten this process.
    changed_.clear();
    for (const Topic topic : {kChannel, kPattern, kShardChannel}) {
      for (const auto& [name, subscribers] : subscriptions_.of(topic))
        changed_.emplace(topic, name);
    }
  }
  Report report{process_, last_report_ + 1, follows ? last_report_ : 0};
  ++last_report_;
  for (std::size_t bytes = 0; !changed_.empty() && bytes < kCountBytesPerReport;) {
    auto [topic, name] = std::move(changed_.extract(changed_.begin()).value());
    bytes += name.size() + 16;
    const std::size_t count = subscriptions_.count(topic, name);
    report.counts.push_back({topic, std::move(name), count});
  }
  report.left = std::exchange(left_, {});
  if (ticks_ == kTicksPerReport) {
    report.ended = unused_tickets(presence);
    ticks_ = 0;
  }
  is_due_ = !changed_.empty();
  is_sending_ = true;
  auto done = [this, edition = is_due_ ? 0 : edition_++, left = report.left](
                  const absl::StatusOr<Answer>& answer) { on_sent(answer, edition, left); };
  backend_.append(std::move(report), std::move(done));
}

// `edition` is 0 if the report has left notes behind.
void Reporter::on_sent(const absl::StatusOr<Answer>& answer, std::uint64_t edition,
                       const std::vector<std::uint64_t>& left) {
  is_sending_ = false;
  if (!answer.ok()) {  // The next tick tries again.
    left_.append_range(left);
    left_.resize(std::min(left_.size(), kTicketsPerReport));
    is_due_ = true;
    return release(edition_, true);
  }
  is_due_ |= answer->stop != Stop::kDone;
  if (answer->stop == Stop::kDone) release(edition, false);
  send_soon();
}

// Those of served waiters, and of jobs that took effect after they had failed.
std::vector<std::uint64_t> Reporter::unused_tickets(const Presence& presence) const {
  std::set<std::uint64_t> under_way;
  for (const auto& [id, client] : clients_.by_id()) {
    if (client->job_ticket != 0) under_way.insert(client->job_ticket);
  }
  std::vector<std::uint64_t> unused;
  for (const auto& [process, number] : presence.tickets_of(process_)) {
    if (unused.size() == kTicketsPerReport) break;
    if (!under_way.contains(number) && waiters_.find(number) == nullptr) unused.push_back(number);
  }
  return unused;
}

void Reporter::release(std::uint64_t edition, bool has_failed) {
  for (const std::uint64_t id : std::exchange(held_, {})) {
    const auto found = clients_.by_id().find(id);
    if (found == clients_.by_id().end()) continue;
    Client& client = *found->second;
    client.is_report_late = client.awaited_report > edition;
    if (client.is_report_late) {
      held_.insert(id);
    } else if (has_failed && client.is_subscribed()) {
      clients_.evict(client, "it subscribes, but this node cannot tell the cluster");
    } else {
      client.awaited_report = 0;
      client.link.update_soon();
    }
  }
}

// Only time as the leader counts, so an outage of the cluster ends no process.
void Reporter::forget_silent(const Presence& presence) {
  std::erase_if(silences_,
                [&](const auto& each) { return !presence.processes.contains(each.first); });
  for (const auto& [id, process] : presence.processes) {
    Silence& silence = silences_[id];
    if (silence.pulse != process.pulse) silence = {process.pulse};
    if (++silence.ticks < kSilentTicksMax) continue;
    silence.ticks = 0;
    backend_.append(Forget{id, process.pulse}, [](const auto& /*a later tick repeats it*/) {});
  }
}

}  // namespace store
