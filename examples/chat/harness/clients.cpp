#include "chat/harness/clients.hpp"

#include <utility>

#include <absl/strings/str_cat.h>
#include <synod/status_line.hpp>

namespace chat {

std::shared_ptr<Connection> Clients::open(ServerId id, const Address& address) const {
  return std::make_shared<Connection>(io_, ConnectionOptions{{address}, timeout_, id, is_traced_});
}

void Clients::connect(ServerId id, const Address& address) {
  if (lanes_[id].port != address.port) lanes_[id] = {address.port, open(id, address), {}};
}

void Clients::put(std::size_t index) {
  Lane& lane = lanes_.at(*history_[index].id);
  lane.puts.push_back(index);
  if (lane.puts.size() == 1) send(lane);
}

// If a put timed out, it could still take effect after the next one. So it has no real time-out.
void Clients::send(Lane& lane) {
  const std::size_t index = lane.puts.front();
  Record& put = history_[index];
  put.start = now();
  put.result = Result::kUnknown;
  lane.connection->put(put.message, std::chrono::days(365),
                       [this, index](const auto& slot) { on_put(index, slot); });
}

void Clients::on_put(std::size_t index, const absl::StatusOr<std::uint64_t>& slot) {
  Record& put = history_[index];
  if (slot.ok()) {
    put.end = now();
    put.result = Result::kDone;
    put.slot = *slot;
  }
  const bool is_abandoned = puts_waiting(*put.id) == 0 || lanes_.at(*put.id).puts.front() != index;
  if (is_abandoned) return;
  if (!slot.ok() && refusal_.empty()) {
    refusal_ = absl::StrCat("server ", *put.id, " refused the put of ", excerpt(put.message), ": ",
                            synod::reason_line(slot.status()));
  }
  Lane& lane = lanes_.at(*put.id);
  lane.puts.pop_front();
  if (!lane.puts.empty()) send(lane);
}

// A probe has a connection of its own, which lives until the answer comes.
void Clients::get(std::size_t index, const Address& address, synod::Duration timeout) {
  Record& record = history_[index];
  const auto connection =
      record.is_probe ? open(*record.id, address) : lanes_.at(*record.id).connection;
  record.start = now();
  ++gets_;
  connection->get(timeout, [this, index, connection](absl::StatusOr<Messages> messages) {
    Record& get = history_[index];
    get.end = now();
    --gets_;
    if (!messages.ok()) return void(errors_[*get.id] = synod::reason_line(messages.status()));
    get.result = Result::kDone;
    get.messages = *std::move(messages);
  });
}

std::size_t Clients::puts_waiting(ServerId id) const {
  return lanes_.contains(id) ? lanes_.at(id).puts.size() : 0;
}

}  // namespace chat
