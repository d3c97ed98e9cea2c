#include "client/revisit.hpp"

#include <utility>

#include <synod/listener.hpp>

namespace synod::client_detail {

Revisit::Revisit(const ClientOptions& options, const Strand& strand, ClientDialler::Owner& client,
                 ClientDialler::Visit visit)
    : client_(client),
      visit_(std::move(visit)),
      dialler_(options, {address_text(visit_.endpoint)}, strand, *this) {}

void Revisit::look() {
  dialler_.look();
  dialler_.connect();
  send_next();
}

void Revisit::drop_unneeded() {
  std::erase_if(visit_.queries, [this](std::uint64_t number) {
    const bool is_needed = sent_ == number && was_announced_
                               ? client_.takes_late_answer(number)
                               : client_.repeat_of(number).has_value();
    if (!is_needed) client_.on_query(number, QueryNews::kAbandoned, visit_.address);
    return !is_needed;
  });
  if (sent_.has_value() ? visit_.queries.contains(*sent_) : !visit_.queries.empty()) return;
  // A node does not call answer() for a client that has hung up.
  sent_.reset();
  hang_up();
}

void Revisit::send_next() {
  if (sent_.has_value() || dialler_.link() == nullptr || visit_.queries.empty()) return;
  const std::optional<Request> request = client_.repeat_of(*visit_.queries.begin());
  if (!request.has_value()) return;
  sent_ = request->number;
  was_announced_ = false;
  dialler_.send(*request);
}

void Revisit::on_answer(Answer answer) {
  // A node that has just started may not be ready. The dialler backs off before the next attempt.
  if (answer.error.has_value()) return dialler_.leave(answer.error->detail);
  if (sent_ != answer.number) return;
  const std::shared_ptr<Revisit> kept = shared_from_this();
  sent_.reset();
  visit_.queries.erase(answer.number);
  client_.on_answer(std::move(answer));
  send_next();
}

void Revisit::on_query(std::uint64_t number, QueryNews news, const std::string& /*node*/) {
  if (sent_ != number || news == QueryNews::kAbandoned) return;
  if (news == QueryNews::kAnnounced) {
    was_announced_ = true;
    news = QueryNews::kAnnouncedElsewhere;
  }
  client_.on_query(number, news, visit_.address);
}

}  // namespace synod::client_detail
