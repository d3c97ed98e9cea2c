#include "broadcast/src/client.hpp"

#include <algorithm>
#include <random>
#include <utility>

#include "broadcast/src/wording.hpp"

namespace broadcast {
namespace {

std::uint64_t draw_session() {
  std::random_device device;
  return std::uint64_t{device()} << 32 | device() | 1;
}

}  // namespace

Client::Client(asio::io_context& io, const Process& process, const Config& config,
               examples::Network network, ClientOptions options)
    : process_(process),
      config_(config),
      network_(std::move(network)),
      options_(std::move(options)),
      session_(draw_session()),
      runtime_(io.get_executor()) {
  for (const synod::Member& each : config.members(Role::kProposer)) proposers_.push_back(each.id);
  runtime_.on_wake([this] { ask(); });
}

absl::Status Client::start() {
  auto made = network_.connect(runtime_.strand(), config_.address(process_));
  if (!made.ok()) return made.status();
  communicator_ = *std::move(made);
  const synod::LocalIdentity self{synod::ClusterId::of(config_.cluster), process_.node(),
                                  synod::Incarnation(session_)};
  communicator_->start(self, *this);
  communicator_->reach(config_.members(Role::kProposer));
  return absl::OkStatus();
}

void Client::stop() {
  is_stopped_ = true;
  if (communicator_ != nullptr) communicator_->stop();
  runtime_.rest();
}

// The values that arrive in one turn of the io_context leave in one batch.
void Client::submit(std::string_view value) {
  buffer_.append(value).push_back('\n');
  ++submitted_;
  if (!std::exchange(will_send_, true)) runtime_.post([this] { send(); });
}

bool Client::is_full() const { return waiting().size() >= 2 * kWindowBytes; }

std::string_view Client::waiting() const {
  return std::string_view(buffer_).substr(dropped_bytes_);
}

void Client::send() {
  will_send_ = false;
  if (communicator_ == nullptr || is_stopped_) return;
  const bool was_idle = sent_.values == 0;
  std::vector<synod::Outgoing> turn;
  for (Prefix batch = next_batch(); batch.values > 0; batch = next_batch()) {
    const std::uint64_t first = acknowledged_ + sent_.values;
    const std::string lines(waiting().substr(sent_.bytes, batch.bytes));
    turn.push_back({proposers_, note_of(Submit{{session_, first, lines}, acknowledged_, pass_})});
    if (first < ever_sent_) network_.counters().count_repeat(Submit::kName);
    ever_sent_ = std::max(ever_sent_, first + batch.values);
    sent_ = {sent_.values + batch.values, sent_.bytes + batch.bytes};
  }
  communicator_->send(turn);
  if (was_idle && sent_.values > 0) runtime_.wake_at(runtime_.now().after(patience_));
}

// A batch has at least one value, however long that is.
Client::Prefix Client::next_batch() const {
  if (sent_.bytes >= kWindowBytes) return {};
  const std::string_view unsent = waiting().substr(sent_.bytes);
  Prefix batch;
  while (batch.bytes < unsent.size() && sent_.values + batch.values < options_.window) {
    const std::size_t end = unsent.find('\n', batch.bytes) + 1;
    if (end > kBatchBytes && batch.values > 0) break;
    batch = {batch.values + 1, end};
  }
  return batch;
}

void Client::ask() {
  const Submit question{{session_, acknowledged_ + sent_.values, {}}, acknowledged_, pass_};
  communicator_->send(std::vector<synod::Outgoing>{{proposers_, note_of(question)}});
  patience_ = std::min(2 * patience_, kPatienceMax);
  runtime_.wake_at(runtime_.now().after(patience_));
}

void Client::receive(std::span<synod::Received> received) {
  for (const synod::Received& each : received) {
    const std::optional<Ack> ack = content_of<Ack>(each.message);
    if (!ack.has_value() || ack->session != session_ || ack->count > ever_sent_) continue;
    if (ack->is_new_broadcast) survivors_ = ack->count;
    if (ack->count > acknowledged_) drop(ack->count - acknowledged_);
    if (ack->pass == pass_) go_back_to(ack->missing_from);
  }
  send();
}

// Further answers about the same loss carry the old pass, and have no effect.
void Client::go_back_to(std::uint64_t value) {
  ++pass_;
  sent_ = prefix_of(std::min(std::max(value, acknowledged_) - acknowledged_, sent_.values));
}

Client::Prefix Client::prefix_of(std::uint64_t values) const {
  Prefix prefix;
  for (; prefix.values < values; ++prefix.values)
    prefix.bytes = waiting().find('\n', prefix.bytes) + 1;
  return prefix;
}

void Client::drop(std::uint64_t values) {
  const std::size_t bytes = prefix_of(values).bytes;
  const std::string lines(waiting().substr(0, bytes));
  sent_ = values < sent_.values ? Prefix{sent_.values - values, sent_.bytes - bytes} : Prefix{};
  acknowledged_ += values;
  patience_ = kPatienceMin;
  runtime_.wake_at(sent_.values > 0 ? runtime_.now().after(patience_) : synod::Timestamp::max());
  dropped_bytes_ += bytes;
  if (dropped_bytes_ > buffer_.size() / 2) buffer_.erase(0, std::exchange(dropped_bytes_, 0));
  if (options_.acknowledged) options_.acknowledged(lines);
}

void Client::warn(std::string text) {
  if (options_.log) options_.log(process_.name() + ": " + with_role_names(std::move(text)));
}

}  // namespace broadcast
