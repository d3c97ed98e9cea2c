#include "client/client_dialler.hpp"

#include <utility>

#include <synod/asio_runtime.hpp>
#include <synod/status_line.hpp>
#include <synod/tls.hpp>

#include "client/client_trace.hpp"
#include "requests/client_requests.hpp"

namespace synod::client_detail {
namespace {

constexpr Duration kPause = std::chrono::milliseconds(20);

}  // namespace

ClientDialler::ClientDialler(const ClientOptions& options, std::vector<std::string> addresses,
                             Strand strand, Owner& owner)
    : options_(options),
      addresses_(std::move(addresses)),
      strand_(std::move(strand)),
      owner_(owner) {}

void ClientDialler::look() {
  if (dialling_ != nullptr && AsioRuntime::boot_time() >= dial_by_) leave("no answer");
}

void ClientDialler::send(const Request& request, std::string_view remark) {
  if (options_.trace) options_.trace(trace_line(address() + std::string(remark), request));
  link_->send(frame_of(request));
}

void ClientDialler::connect() {
  if (dialling_ != nullptr || link_ != nullptr || AsioRuntime::boot_time() < connect_at_) return;
  const auto next = nodes_.current();
  if (!next.has_value()) return;
  if (!next->ok()) return leave(std::string(next->status().message()));
  dialling_ = std::make_shared<Stream>(strand_);
  // Give up early, since the next node may answer at once. Each lap allows more time.
  const std::size_t laps = nodes_left_ / nodes_.size();
  dial_by_ = AsioRuntime::boot_time().after(doubled(options_.patience / 4, laps));
  dialling_->connect(**next, [this, kept = owner_.kept_alive(), dial = ++dials_](
                                 const asio::error_code& error) { connected(dial, error); });
}

void ClientDialler::connected(std::uint64_t dial, const asio::error_code& error) {
  if (dial != dials_ || dialling_ == nullptr) return;
  if (error && dialling_->tls() == nullptr) return leave(error.message());
  dialling_->note_error(error);
  if (error) return leave(why_closed(*dialling_));
  if (options_.tls != nullptr && dialling_->tls() == nullptr) {
    dial_by_ = dial_by_.after(options_.patience);
    dialling_->secure(options_.tls->begin(TlsRole::kDialsNode), kClientTlsBufferBytes,
                      [this, kept = owner_.kept_alive(), dial](const asio::error_code& failed) {
                        connected(dial, failed);
                      });
    return owner_.on_progress();
  }
  link_ = std::make_shared<ClientLink>(std::move(dialling_), static_cast<ClientLink::Owner&>(*this),
                                       kFrameBytesMax);
  if (options_.tls != nullptr && !options_.tls->password().empty())
    link_->send(frame_of(Login{options_.tls->name().user, options_.tls->password()}));
  link_->greet();
  owner_.on_progress();
}

void ClientDialler::hang_up() {
  ++dials_;
  if (dialling_ != nullptr) std::exchange(dialling_, nullptr)->close();
  if (link_ != nullptr) std::exchange(link_, nullptr)->close();
}

void ClientDialler::leave(const std::string& why) {
  const std::string trouble = nodes_.text() + ": " + why;
  if (options_.trace) options_.trace("leaving " + one_line(trouble));
  hang_up();
  const std::size_t name = nodes_.index();
  const bool ends_name = nodes_.pass() || nodes_.index() != name;
  // Once all nodes have failed, the client backs off exponentially.
  const std::size_t laps = ++nodes_left_ / nodes_.size();
  connect_at_ = laps == 0 ? Timestamp() : AsioRuntime::boot_time().after(doubled(kPause, laps));
  owner_.on_left(trouble, ends_name);
}

bool ClientDialler::on_frame(ClientLink& /*link*/, std::span<const std::byte> body) {
  Answer answer;
  if (!decode(body, answer)) return false;
  if (options_.trace) options_.trace(trace_line(address(), answer));
  if (!answer.error.has_value()) nodes_left_ = 0;
  has_answered_[nodes_.index()] = true;
  owner_.on_answer(std::move(answer));
  return true;
}

void ClientDialler::on_ended(ClientLink& link) {
  link_.reset();
  leave(why_closed(link.stream()));
  owner_.on_progress();
}

std::string ClientDialler::why_closed(const Stream& stream) const {
  if (const auto refused = stream.refusal()) return refused->text;
  if (stream.error() && stream.error() != asio::error::connection_reset) {
    return stream.error().message();
  }
  if (has_answered_[nodes_.index()]) return "it closed the connection";
  return std::string("it closed the connection: check that this is the address of a client port") +
         (options_.tls != nullptr ? " with TLS, and read the node's log"
                                  : ", and whether it needs TLS");
}

}  // namespace synod::client_detail
