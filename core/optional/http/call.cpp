#include "http/call.hpp"

#include <algorithm>
#include <utility>

#include <synod/origin.hpp>

#include "http/keyed_append.hpp"

namespace synod::http_detail {
namespace {

// If no entry comes for this long, the feed sends its position, which keeps proxies from closing
// it.
constexpr Duration kEventsPause = std::chrono::seconds(15);
constexpr std::uint64_t kEventsBytes = 64u << 10;  // Of the entries of one call.

absl::StatusOr<std::string> json_of_value(ToJson to_json, const Payload& value) {
  return json::write_text([&](json::Writer& writer) {
    to_json != nullptr ? to_json(value.bytes(), writer) : writer.bytes(value.bytes());
  });
}

template <class Value>
Value written_by_service(const Payload& bytes) {
  Value value;
  SYNOD_CHECK(from_bytes(bytes.bytes(), value), "The service wrote it.");
  return value;
}

}  // namespace

Call::Call(std::shared_ptr<const Site> site, Route route, Payload body, bool waits)
    : site_(std::move(site)), route_(std::move(route)), body_(std::move(body)), waits_(waits) {}

void Call::run(ClientService& service, const CallerPtr& caller, Duration within,
               const QueryObserverPtr& observer, ClientService::Done done) {
  done_ = std::move(done);
  caller_ = caller;
  const auto found = std::ranges::find_if(site_->codecs, [&service](const Codec& codec) {
    return *codec.service_type == typeid(service);
  });
  if (found == site_->codecs.end())
    return refuse(
        {Code::kNotImplemented, "synod::http_for() does not name the type of this state"});
  codec_ = &*found;
  switch (route_.action) {
    case Action::kAppend:
      return append(service, within);
    case Action::kQuery:
      return ask(service, within, observer);
    case Action::kFeed:
      return follow(service, within);
  }
}

// An append without a key belongs to the node's own row, and needs no session.
void Call::append(ClientService& service, Duration within) {
  const Payload body = std::exchange(body_, {});
  std::optional<Payload> entry = read_body(body, codec_->entry);
  if (!entry.has_value()) return;
  auto on_outcome = [self = shared_from_this()](absl::StatusOr<Payload> outcome) {
    self->answer(self->codec_->outcome, std::move(outcome));
  };
  if (route_.key.empty()) {
    AppendOptions options;
    options.timeout = within;
    options.caller = caller_;
    return service.append(*entry, options, std::move(on_outcome));
  }
  const KeyNumbers numbers = numbers_of(caller_->user, route_.key, entry->bytes());
  const auto lifetime = std::chrono::ceil<std::chrono::seconds>(
      std::clamp(site_->options.key_lifetime, kSessionTimeoutMin, kSessionTimeoutMax));
  std::make_shared<KeyedAppend>(
      codec_->keep(service), site_->loads,
      KeyedAppend::Order{numbers, numbers_of(caller_->user, route_.key, body.bytes()).mark,
                         *std::move(entry), caller_, lifetime, within},
      [this,
       on_outcome = std::move(on_outcome)](std::variant<absl::StatusOr<Payload>, Problem> result) {
        auto* const problem = std::get_if<Problem>(&result);
        problem != nullptr ? refuse(std::move(*problem))
                           : on_outcome(std::get<0>(std::move(result)));
      })
      ->start();
}

void Call::ask(ClientService& service, Duration within, const QueryObserverPtr& observer) {
  if (!codec_->answers_queries) return refuse({Code::kNotFound, "this state answers no queries"});
  if (body_.size() == 0) {
    route_.media = codec_->query != nullptr ? Media::kJson : Media::kBytes;
    if (codec_->query != nullptr) body_ = Payload::copy_of("{}");
  }
  const std::optional<Payload> query = read_body(body_, codec_->query);
  if (!query.has_value()) return;
  ReadOptions options(route_.is_stale || waits_ ? kStale : kLinearizable);
  options.timeout = within;
  if (waits_)
    return service.ask_observed(*query, options, false, caller_, observer, std::move(done_));
  report_.position.cluster = service.cluster();
  const ToJson to_json = codec_->answer(query->bytes());
  service.ask_observed(*query, options, true, caller_, shared_from_this(),
                       [self = shared_from_this(), to_json](absl::StatusOr<Payload> bytes) {
                         if (!bytes.ok()) return self->done_(std::move(bytes));
                         auto answer = written_by_service<WithRound<Payload>>(*bytes);
                         self->report_.position.round = answer.round;
                         self->answer(to_json, std::move(answer.value));
                       });
}

void Call::follow(ClientService& service, Duration within) {
  const ClusterId own = service.cluster();
  report_.position = {route_.after.round, own != ClusterId() ? own : route_.after.cluster};
  service.follow(
      route_.after.round,
      {waits_ ? kEventsPause : Duration::zero(), kEventsBytes, within, route_.after.cluster},
      [self = shared_from_this()](absl::StatusOr<Payload> bytes) {
        if (!bytes.ok()) return self->done_(std::move(bytes));
        self->answer_with_events(written_by_service<FeedPage<Payload>>(*bytes));
      });
}

std::optional<Payload> Call::read_body(const Payload& body, FromJson from_json) {
  if ((route_.media == Media::kJson) != (from_json != nullptr)) {
    refuse({Code::kUnsupportedMediaType,
            "this body must be " + std::string(from_json != nullptr ? kJsonType : kBytesType)});
    return std::nullopt;
  }
  if (from_json == nullptr) return body;
  Bytes bytes;
  const std::optional<json::Mistake> mistake =
      json::read_text(body.text(), [&](json::Reader& reader) { from_json(reader, bytes); });
  if (!mistake.has_value()) return Payload::copy_of(bytes);
  refuse({Code::kBadRequest, mistake->sentence(), Fate::kDidNotHappen, AppendErrorKind::kInvalid,
          mistake->path});
  return std::nullopt;
}

void Call::answer(ToJson to_json, absl::StatusOr<Payload> value) {
  if (to_json == nullptr) report_.media = Media::kBytes;
  if (!value.ok() || to_json == nullptr) return done_(std::move(value));
  absl::StatusOr<std::string> text = json_of_value(to_json, *value);
  if (text.ok()) return done_(Payload::copy_of(*text += '\n'));
  refuse({Code::kInternalError, std::string(text.status().message()),
          route_.action == Action::kAppend ? Fate::kHappened : Fate::kDidNotHappen});
}

// The events end before an entry that has no JSON, so the next call fails with its round.
void Call::answer_with_events(const FeedPage<Payload>& page) {
  std::string events;
  const auto put_id = [this, &events](RoundNum round) {
    report_.position.round = round;
    events.append("id: ").append(to_string(report_.position)).append("\n");
  };
  for (const Followed<Payload>& each : page.entries) {
    const absl::StatusOr<std::string> text = json_of_value(codec_->followed, each.entry);
    if (!text.ok() && !events.empty()) return done_(Payload::copy_of(events));
    if (!text.ok()) {
      return refuse({Code::kInternalError, "the entry of round " + to_string(each.round) + ": " +
                                               std::string(text.status().message())});
    }
    put_id(each.round);
    events.append("data: ").append(*text).append("\n\n");
  }
  // An id without data makes no event, but a client resumes from it.
  if (events.empty() || page.through != report_.position.round) {
    put_id(page.through);
    events += '\n';
  }
  done_(Payload::copy_of(events));
}

void Call::refuse(Problem problem) {
  report_.problem = std::move(problem);
  done_(absl::AbortedError("the call has a report"));
}

}  // namespace synod::http_detail
