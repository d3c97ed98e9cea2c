#include "client/client_dialler.hpp"

#include <algorithm>
#include <utility>

#include <synod/asio_runtime.hpp>
#include <synod/fields.hpp>
#include <synod/status_line.hpp>
#include <synod/tls.hpp>

#include "client/client_trace.hpp"
#include "client/revisit.hpp"
#include "host/shared/owner_check.hpp"
#include "host/tcp/tcp_address.hpp"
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
  close_unneeded();
  for (const auto& revisit : revisits_) revisit->look();
  if (dialling_ != nullptr && AsioRuntime::boot_time() >= dial_by_) leave("no answer");
}

void ClientDialler::send(const Request& request, std::string_view remark) {
  if (options_.trace) options_.trace(trace_line(address() + std::string(remark), request));
  // An append that left alone would begin a write at the node, for which the others would wait.
  if (std::holds_alternative<AppendMessage>(request.what)) link_->gather();
  if (request.query() != nullptr && !options_.trust_queries &&
      !std::exchange(has_asked_for_notices_, true)) {
    link_->send(frame_of(request_for_notices()));
  }
  link_->send(frame_of(request));
}

void ClientDialler::ask_for_members(ClusterId cluster, Consistency consistency) {
  link_->send(
      frame_of(request_for_members(options_.cluster, cluster, consistency, options_.patience)));
}

void ClientDialler::connect() {
  if (dialling_ != nullptr || link_ != nullptr || AsioRuntime::boot_time() < connect_at_) return;
  const auto next = nodes_.current();
  if (!next.has_value()) return;
  if (!next->ok()) return leave(std::string(next->status().message()));
  endpoint_ = **next;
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
  // A node beyond loopback that answers without TLS has been declared insecure.
  const bool is_local =
      tcp_detail::is_on_loopback(endpoint_) || endpoint_.address().is_unspecified();
  if (is_local && options_.tls == nullptr && !options_.allow_plain) {
    if (const auto objection = tcp_detail::OwnerCheck().of_dialled(dialling_->descriptor()))
      return leave(objection->has_left ? why_closed(*dialling_) : objection->text);
  }
  link_ = std::make_shared<ClientLink>(std::move(dialling_), static_cast<ClientLink::Owner&>(*this),
                                       kFrameBytesMax);
  if (options_.tls != nullptr && !options_.tls->password().empty())
    link_->send(frame_of(Login{options_.tls->name().user, options_.tls->password()}));
  link_->greet();
  owner_.on_progress();
}

void ClientDialler::hang_up() {
  close_current();
  for (const Aside& aside : std::exchange(aside_, {})) aside.link->close();
  for (const auto& revisit : std::exchange(revisits_, {})) revisit->hang_up();
}

void ClientDialler::close_current() {
  has_asked_for_notices_ = false;
  in_answer_.clear();
  ++dials_;
  if (dialling_ != nullptr) std::exchange(dialling_, nullptr)->close();
  if (link_ != nullptr) std::exchange(link_, nullptr)->close();
}

void ClientDialler::leave(const std::string& why) {
  const std::string trouble = nodes_.text() + ": " + why;
  if (options_.trace) options_.trace("leaving " + one_line(trouble));
  if (link_ != nullptr && is_needed(in_answer_)) {
    aside_.push_back({{address(), endpoint_, in_answer_}, std::exchange(link_, nullptr)});
  }
  close_current();
  const std::size_t name = nodes_.index();
  const bool ends_name = nodes_.pass() || nodes_.index() != name;
  if (ends_name && !next_addresses_.empty()) turn_to(name + 1);
  // Once all nodes have failed, the client backs off exponentially.
  const std::size_t laps = ++nodes_left_ / nodes_.size();
  connect_at_ = laps == 0 ? Timestamp() : AsioRuntime::boot_time().after(doubled(kPause, laps));
  owner_.on_left(trouble, ends_name);
}

void ClientDialler::leave_for(const std::string& address, const Destinations::Endpoint& endpoint,
                              const std::string& why) {
  leave(why);
  turn_to(0);
  const auto found = std::ranges::find(addresses_, address);
  if (found == addresses_.end()) return;
  const auto place = static_cast<std::size_t>(found - addresses_.begin());
  turn_to(place);
  nodes_.rewind(endpoint);
  turn_to(place);
}

void ClientDialler::turn_to(std::size_t place) {
  if (!next_addresses_.empty()) {
    addresses_ = std::exchange(next_addresses_, {});
    nodes_ = Destinations(addresses_);
    has_answered_.resize(addresses_.size());
  }
  nodes_.rewind();
  while (nodes_.index() != place % addresses_.size()) nodes_.pass();
}

bool ClientDialler::on_frame(ClientLink& link, std::span<const std::byte> body) {
  Answer answer;
  if (!decode(body, answer)) return false;
  if (answer.number == kNoticeNumber) return on_notice(link, answer);
  if (answer.number == kFullNumber && answer.error.has_value() && &link == link_.get()) {
    leave(answer.error->detail);
    owner_.on_progress();
    return true;
  }
  if (answer.number == kMembersNumber) {
    if (&link == link_.get()) owner_.on_members(answer);
    return true;
  }
  if (&link != link_.get()) {
    const Aside& aside = *find_aside(link);
    if (answer.error.has_value() || !aside.queries.contains(answer.number)) return true;
    if (options_.trace) options_.trace(trace_line(aside.address, answer));
    owner_.on_answer(std::move(answer));
    return true;
  }
  if (options_.trace) options_.trace(trace_line(address(), answer));
  if (!answer.error.has_value()) {
    nodes_left_ = 0;
    in_answer_.erase(answer.number);
  }
  has_answered_[nodes_.index()] = true;
  owner_.on_answer(std::move(answer));
  return true;
}

bool ClientDialler::on_notice(const ClientLink& link, const Answer& answer) {
  if (answer.error.has_value()) return true;  // The node is too old to send notices.
  QueryNotice notice;
  if (!from_bytes(answer.value.bytes(), notice)) return false;
  if (&link != link_.get()) {
    const Aside& aside = *find_aside(link);
    const QueryNews news =
        notice.withdraws ? QueryNews::kWithdrawn : QueryNews::kAnnouncedElsewhere;
    for (const std::uint64_t number : notice.numbers) {
      if (aside.queries.contains(number)) owner_.on_query(number, news, aside.address);
    }
    return true;
  }
  has_answered_[nodes_.index()] = true;
  for (const std::uint64_t number : notice.numbers) {
    if (notice.withdraws) {
      in_answer_.erase(number);
      owner_.on_query(number, QueryNews::kWithdrawn, address());
    } else {
      in_answer_.insert(in_answer_.end(), number);
      owner_.on_query(number, QueryNews::kAnnounced, address());
    }
  }
  return true;
}

void ClientDialler::on_ended(ClientLink& link) {
  if (&link != link_.get()) {
    const auto aside = find_aside(link);
    cut_off({aside->address, aside->endpoint, aside->queries});
    aside_.erase(aside);
    return;
  }
  cut_off({address(), endpoint_, in_answer_});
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
                                  : ", and whether it needs TLS or serves only its own user");
}

// --- Connections aside ---------------------------------------------------------------------------

bool ClientDialler::is_needed(const std::set<std::uint64_t>& queries) const {
  return std::ranges::any_of(
      queries, [this](std::uint64_t number) { return owner_.takes_late_answer(number); });
}

bool ClientDialler::waits_aside_for(std::uint64_t number) const {
  return std::ranges::any_of(
             aside_, [number](const Aside& aside) { return aside.queries.contains(number); }) ||
         std::ranges::any_of(revisits_, [number](const auto& revisit) {
           return revisit->queries().contains(number);
         });
}

void ClientDialler::close_unneeded() {
  std::erase_if(aside_, [this](const Aside& aside) {
    if (is_needed(aside.queries)) return false;
    aside.link->close();
    for (const std::uint64_t number : aside.queries)
      owner_.on_query(number, QueryNews::kAbandoned, aside.address);
    return true;
  });
  for (const auto& revisit : revisits_) revisit->drop_unneeded();
  std::erase_if(revisits_, [](const auto& revisit) { return revisit->queries().empty(); });
}

auto ClientDialler::find_aside(const ClientLink& link) -> std::vector<Aside>::iterator {
  return std::ranges::find_if(aside_,
                              [&link](const Aside& aside) { return aside.link.get() == &link; });
}

void ClientDialler::cut_off(Visit visit) {
  if (visit.queries.empty()) return;
  for (const std::uint64_t number : visit.queries)
    owner_.on_query(number, QueryNews::kCutOff, visit.address);
  revisits_.push_back(std::make_shared<Revisit>(options_, strand_, owner_, std::move(visit)));
}

}  // namespace synod::client_detail
