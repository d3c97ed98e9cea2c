#include "groups/client/machine_link.hpp"

#include <utility>

#include <synod/asio_runtime.hpp>
#include <synod/fields.hpp>

#include "client/allowances/shares.hpp"
#include "groups/client/group_lane.hpp"
#include "requests/client_requests.hpp"

namespace synod::groups {
namespace {

// The lowest default that ClientPortOptions::requests_max has in any release.
constexpr std::size_t kPortRequestsMax = 1024;
constexpr Duration kGreetingInterval = std::chrono::seconds(10);

}  // namespace

void MachineLink::dial() {
  if (is_up()) return;
  is_wanted_ = true;
  dialler_.connect();
}

bool MachineLink::has_room(std::size_t own) const {
  return client_detail::fits_share(own, 1, tickets_.size(), kPortRequestsMax);
}

void MachineLink::send(client_detail::Request request, const GroupTarget& target,
                       LaneTicket ticket) {
  request.number =
      client_detail::request_number(++count_, client_detail::version_in(request.number));
  request.name = name_of(target, options_.cluster);
  (request.waits() ? waits_ : tickets_).emplace(request.number, std::move(ticket));
  dialler_.send(request, options_.trace ? " for " + request.name : "");
}

void MachineLink::greet() {
  greeting_ = ++count_;
  greeted_at_ = AsioRuntime::boot_time();
  dialler_.send({greeting_, name_of({}, options_.cluster), ClusterId(), options_.patience,
                 client_detail::AskRequest{true, to_payload(CatalogRequest())}},
                " for the list of machines");
}

void MachineLink::look() {
  dialler_.look();
  if (is_wanted_) dialler_.connect();
  if (!is_up() || is_resting_) return;
  const Timestamp now = AsioRuntime::boot_time();
  const Duration patience = client_detail::doubled(options_.patience, silences_);
  const bool is_silent = now.since(heard_at_) >= patience;
  if (greeting_ == 0) {
    const bool is_old = heard_at_.since(greeted_at_) >= kGreetingInterval;
    if (is_old || (is_silent && !tickets_.empty())) greet();
  } else if (is_silent && now.since(greeted_at_) >= patience) {
    ++silences_;
    dialler_.leave("no answer");
  }
}

void MachineLink::set_resting(bool is_resting) {
  if (is_resting) dialler_.close_unneeded();
  if (!is_up() || std::exchange(is_resting_, is_resting) == is_resting) return;
  if (is_resting) return dialler_.link()->rest();
  if (greeting_ != 0) greeted_at_ = AsioRuntime::boot_time();  // Its answer may be unread.
  dialler_.link()->resume();
}

// The machine has not failed, so the queries that it is answering may go elsewhere.
void MachineLink::retire() {
  for (const auto& [number, ticket] : tickets_)
    on_query(number, client_detail::QueryNews::kWithdrawn, address());
  dialler_.hang_up();
  lose(address() + ": the client no longer uses this address");
  is_suspect_ = true;
}

void MachineLink::lose(const std::string& trouble) {
  ++losses_;
  trouble_ = trouble;
  std::erase_if(tickets_,
                [this](const auto& each) { return !dialler_.waits_aside_for(each.first); });
  waits_.clear();
  greeting_ = 0;
  is_receiving_ = is_resting_ = false;
}

void MachineLink::on_progress() {
  if (is_up()) {
    is_wanted_ = false;
    greet();
  }
  client_.on_link_changed();
}

void MachineLink::on_heard() {
  heard_at_ = AsioRuntime::boot_time();
  is_receiving_ = true;
}

void MachineLink::on_answer(client_detail::Answer answer) {
  const MachineLinkPtr kept = shared_from_this();
  is_receiving_ = false;
  if (answer.number == client_detail::kDenialNumber && answer.error.has_value()) {
    client_.on_denied(*this, answer);
    is_denied_ = true;
    return dialler_.leave(answer.error->detail);
  }
  if (std::exchange(is_suspect_, false)) client_.on_link_changed();
  if (answer.number == greeting_) return on_greeted(answer);
  auto found = tickets_.extract(answer.number);
  if (found.empty()) found = waits_.extract(answer.number);
  if (found.empty()) return;
  silences_ = 0;
  client_.on_answer(found.mapped(), std::move(answer));
}

// The client's next look drives the lane.
void MachineLink::on_query(std::uint64_t number, client_detail::QueryNews news,
                           const std::string& node) {
  is_receiving_ = false;
  const auto found = tickets_.find(number);
  if (found == tickets_.end()) return;
  const LaneTicket ticket = found->second;
  if (news == client_detail::QueryNews::kAbandoned) tickets_.erase(found);
  if (const GroupLanePtr lane = ticket.lane.lock())
    lane->on(AsioRuntime::boot_time(), ticket, news, node);
}

bool MachineLink::takes_late_answer(std::uint64_t number) {
  const auto found = tickets_.find(number);
  const GroupLanePtr lane = found != tickets_.end() ? found->second.lane.lock() : nullptr;
  return lane != nullptr && lane->requests().takes_late_answer(found->second.number);
}

// The repeat does not ask for the leader, because a restarted machine would turn it away.
std::optional<client_detail::Request> MachineLink::repeat_of(std::uint64_t number) {
  const auto found = tickets_.find(number);
  const GroupLanePtr lane = found != tickets_.end() ? found->second.lane.lock() : nullptr;
  if (lane == nullptr) return std::nullopt;
  std::optional<client_detail::Request> repeat = lane->requests().repeat_of(found->second.number);
  if (!repeat.has_value()) return std::nullopt;
  repeat->number = number;
  repeat->name = name_of({lane->group(), false, lane->kind()}, options_.cluster);
  return repeat;
}

void MachineLink::on_greeted(const client_detail::Answer& answer) {
  greeting_ = 0;
  GroupRoute machines;
  if (!answer.error.has_value() && from_bytes(answer.value.bytes(), machines)) {
    client_.on_machines(shared_from_this(), machines);
  }
}

// A machine that refuses the user is no suspect, because each group must hear the refusal.
void MachineLink::on_left(const std::string& trouble, bool ends_name) {
  lose(trouble);
  if (std::exchange(is_denied_, false)) {
    is_suspect_ = false;
  } else if (ends_name) {
    is_suspect_ = true;
    is_wanted_ = false;
  }
  client_.on_link_changed();
}

}  // namespace synod::groups
