#include "http/call.hpp"

#include <algorithm>
#include <array>
#include <format>
#include <mutex>
#include <new>
#include <utility>

#include <openssl/sha.h>

#include <synod/detail/bound_handler.hpp>
#include <synod/detail/state_calls.hpp>

#include "http/openapi.hpp"
#include "http/stored_keys.hpp"

namespace synod::http_detail {
namespace {

// If no entry comes for this long, the feed sends its position, which keeps proxies from closing
// it.
constexpr Duration kEventsPause = std::chrono::seconds(15);
constexpr std::uint64_t kEventsBytes = 64u << 10;  // Of the entries of one call.
// The node's thread translates values up to this size itself.
constexpr std::size_t kQuickBytesMax = 32u << 10;

// Clusters store what depends on it, so no release may compute another.
std::uint64_t lasting_hash_of(std::string_view text) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  SHA256(reinterpret_cast<const unsigned char*>(text.data()), text.size(), digest.data());
  return ByteReader(std::as_bytes(std::span(digest))).u64();
}

// Two kinds of entry may have the same body.
std::uint64_t hash_of_request(const std::string& kind, const Payload& body) {
  return lasting_hash_of(body.text()) + (kind.empty() ? 0 : lasting_hash_of(kind));
}

std::string why_no_kind(const std::vector<Operation>& operations) {
  if (operations.empty()) return "this state answers no queries";
  if (operations.size() == 1) return "this route has no kinds";
  std::string why = "the kinds of this route are";
  for (const Operation& each : std::span(operations).subspan(1)) why += " " + each.kind;
  return why;
}

// The payloads of the result share `bytes`.
template <class Value>
Value written_by_service(const Payload& bytes) {
  Value value;
  ByteReader in(bytes.bytes());
  FieldReader(in, PayloadSource(bytes)).get(value);
  SYNOD_CHECK(in.done(), "The service wrote it.");
  return value;
}

}  // namespace

Call::Call(std::shared_ptr<const Site> site, Order order)
    : site_(std::move(site)), order_(std::move(order)) {}

// --- At the node ---------------------------------------------------------------------------------

void Call::run(ClientService& service, const CallerPtr& caller, Duration within,
               const QueryObserverPtr& observer, Done done) {
  const auto found = std::ranges::find_if(site_->codecs, [&service](const Codec& codec) {
    return *codec.service_type == typeid(service);
  });
  if (found == site_->codecs.end())
    return done(absl::UnimplementedError("synod::http_for() does not name the type of this state"));
  if (std::exchange(codec_, &*found) != &*found) value_.reset();
  if (route().action == Action::kFeed) return follow(service, within, observer, std::move(done));
  if (route().action == Action::kDescription) return describe(observer, std::move(done));
  // The service lives only during this run, so it gets a large body in the next one.
  if (!value_.has_value() && body_bytes() > kQuickBytesMax)
    return translate(body_bytes(), [this] { read_body(); }, std::move(done));
  if (!value_.has_value()) read_body();
  if (!value_.has_value()) return done(Payload());
  if (route().action == Action::kAppend) return append(service, caller, within, std::move(done));
  ask(service, caller, within, observer, std::move(done));
}

// The append belongs to the node's own row, and needs no session.
void Call::append(ClientService& service, const CallerPtr& caller, Duration within, Done done) {
  AppendOptions options;
  options.timeout = within;
  options.caller = caller;
  options.key = route().key;
  options.request_hash = body_hash_;
  auto on_outcome = [this, self = shared_from_this(),
                     done = std::move(done)](absl::StatusOr<Payload> outcome) mutable {
    if (!outcome.ok()) return done(std::move(outcome));
    const std::size_t bytes = outcome->size();
    auto respond = [this, value = *std::move(outcome)]() mutable {
      respond_with(std::move(value));
    };
    translate(bytes, std::move(respond), std::move(done));
  };
  if (options.key.empty()) return service.append(*value_, options, std::move(on_outcome));
  append_unless_stored(
      {codec_->copy(service), *value_, order_.body, std::move(options), std::move(on_outcome)});
}

void Call::ask(ClientService& service, const CallerPtr& caller, Duration within,
               const QueryObserverPtr& observer, Done done) {
  ReadOptions options(route().is_stale || waits ? kStale : kLinearizable);
  options.timeout = within;
  if (waits)
    return service.ask_observed(*value_, options, false, caller, observer, std::move(done));
  report_.position.cluster = service.cluster();
  auto on_answer = [this, self = shared_from_this(),
                    done = std::move(done)](absl::StatusOr<Payload> bytes) mutable {
    if (!bytes.ok()) return done(std::move(bytes));
    auto answer = written_by_service<WithRound<Payload>>(*bytes);
    report_.position.round = answer.round;
    auto respond = [this, value = std::move(answer.value)]() mutable {
      respond_with(std::move(value));
    };
    translate(bytes->size(), std::move(respond), std::move(done));
  };
  service.ask_observed(*value_, options, true, caller, observer, std::move(on_answer));
}

void Call::follow(ClientService& service, Duration within, const QueryObserverPtr& observer,
                  Done done) {
  const FeedPosition& after = route().after;
  const ClusterId own = service.cluster();
  report_.position = {after.round, own != ClusterId() ? own : after.cluster};
  auto on_page = [this, self = shared_from_this(),
                  done = std::move(done)](absl::StatusOr<Payload> page) mutable {
    if (!page.ok()) return done(std::move(page));
    auto respond = [this, bytes = *page] {
      respond_with_events(written_by_service<FeedPage<Payload>>(bytes));
    };
    translate(page->size(), std::move(respond), std::move(done));
  };
  service.follow(after.round,
                 {waits ? kEventsPause : Duration::zero(), kEventsBytes, within, after.cluster},
                 observer, std::move(on_page));
}

// The default values of a state's types may be large, so the node's thread does not make them.
// Such a request weighs nothing at the port, so those whose callers have gone could pile up.
void Call::describe(const QueryObserverPtr& observer, Done done) {
  auto respond = [this, observer] {
    if (observer != nullptr && !observer->has_client()) return;
    std::string text;
    std::string thrown = adapter::caught("the description of a type", [&] {
      text = openapi_of(*codec_, route().group != 0) + '\n';
    });
    if (!thrown.empty()) return report_failure(std::move(thrown));
    report_.response = order_.envelope.with(Code::kOk, kJsonType, text);
  };
  translate(SIZE_MAX, std::move(respond), std::move(done));
}

// The request stays in progress meanwhile, so the port's limits cover the work that waits. Any
// service's `done` may run on the port's strand.
void Call::translate(std::size_t bytes, absl::AnyInvocable<void()> work, Done done) {
  auto guarded = [self = shared_from_this(), work = std::move(work)]() mutable {
    try {
      work();
    } catch (const std::bad_alloc&) {
      self->report_failure("the node has no memory for this request");
    }
  };
  const std::shared_ptr<JobPool> pool =
      bytes > kQuickBytesMax ? site_->translators.lock() : nullptr;
  if (pool == nullptr) {
    guarded();
    return done(Payload());
  }
  const auto task = std::make_shared<absl::AnyInvocable<void()>>(
      [guarded = std::move(guarded), done = std::move(done), port = order_.port]() mutable {
        guarded();
        post_to(port, [done = std::move(done)]() mutable { done(Payload()); });
      });
  const auto job = [task, once = std::make_shared<std::once_flag>()] {
    std::call_once(*once, *task);
  };
  pool->add(job);
  if (!pool->staff().ok()) job();  // The system has no thread to spare.
}

// --- Translations, on any thread -----------------------------------------------------------------

void Call::read_body() {
  const bool is_query = route().action == Action::kQuery;
  const std::vector<Operation>& operations = is_query ? codec_->queries : codec_->appends;
  const auto found = std::ranges::find(operations, route().kind, &Operation::kind);
  if (found == operations.end()) {
    report_.problem = {Code::kNotFound, why_no_kind(operations)};
    return;
  }
  operation_ = &*found;
  const FromJson from_json = found->read;
  const bool is_blank = is_query && body_bytes() == 0;
  if (!is_blank && (route().media == Media::kJson) != (from_json != nullptr)) {
    report_.problem = {
        Code::kUnsupportedMediaType,
        "this body must be " + std::string(from_json != nullptr ? kJsonType : kBytesType)};
    return;
  }
  if (!route().key.empty()) body_hash_ = hash_of_request(route().kind, order_.body);
  if (from_json == nullptr) {
    value_ = order_.body;
    return;
  }
  Bytes bytes;
  const std::optional<json::Mistake> mistake =
      json::read_text(is_blank ? "{}" : order_.body.text(),
                      [&](json::Reader& reader) { from_json(reader, bytes); });
  if (mistake.has_value()) {
    report_.problem = {Code::kBadRequest, mistake->sentence(), Fate::kDidNotHappen,
                       AppendErrorKind::kInvalid, mistake->path};
  } else {
    value_ = Payload::of(std::move(bytes));
  }
}

void Call::respond_with(Payload value) {
  const std::vector<Reply>& replies = operation_->replies;
  const ToJson to_json =
      replies[replies.size() > 1 ? codec_->place_of_query(value_->bytes()) : 0].write;
  absl::StatusOr<std::string> text = std::string();
  NamedStatus named;
  if (to_json != nullptr) {
    text = json::write_text([&](json::Writer& writer) { named = to_json(value.bytes(), writer); },
                            order_.answer_bytes_max);
    value = {};
  }
  if (absl::IsResourceExhausted(text.status()) || value.size() > order_.answer_bytes_max) {
    return report_failure(
        std::format("the response exceeds the node's memory, or {} bytes: ask for less, or raise "
                    "ClientPortOptions::unsent_bytes_max",
                    order_.answer_bytes_max));
  }
  if (!text.ok()) return report_failure(std::string(text.status().message()));
  const std::string headers = route().action == Action::kQuery
                                  ? "Synod-Position: " + to_string(report_.position) + "\r\n"
                                  : "";
  if (named.has_value()) {
    const Code code = code_of_state_error(*named);
    *text = json_of_state_error(code, *text);
    report_.response = order_.envelope.with(code, kProblemType, *text += '\n', headers);
    return;
  }
  report_.response = to_json != nullptr
                         ? order_.envelope.with(Code::kOk, kJsonType, *text += '\n', headers)
                         : order_.envelope.with(Code::kOk, kBytesType, value.text(), headers);
}

// The events end before an entry that has no JSON, so the next call fails with its round.
void Call::respond_with_events(const FeedPage<Payload>& page) {
  std::string events;
  const auto put_id = [this, &events](RoundNum round) {
    report_.position.round = round;
    events.append("id: ").append(to_string(report_.position)).append("\n");
  };
  RoundNum through = page.through;
  for (const Followed<Payload>& each : page.entries) {
    const absl::StatusOr<std::string> text = json::write_text([&](json::Writer& writer) {
      if (codec_->followed == nullptr) return writer.bytes(each.entry.bytes());
      codec_->followed(each.entry.bytes(), writer);
    });
    if (!text.ok() && events.empty()) {
      return report_failure("the entry of round " + to_string(each.round) + ": " +
                            std::string(text.status().message()));
    }
    if (!text.ok()) {
      through = report_.position.round;
      break;
    }
    put_id(each.round);
    events.append("data: ").append(*text).append("\n\n");
  }
  // An id without data makes no event, but a client resumes from it.
  if (events.empty() || through != report_.position.round) {
    put_id(through);
    events += '\n';
  }
  report_.response = order_.envelope.with_events(events);
}

void Call::report_failure(std::string why) {
  const bool has_appended = route().action == Action::kAppend && value_.has_value();
  report_.problem = {Code::kInternalError, std::move(why),
                     has_appended ? Fate::kHappened : Fate::kDidNotHappen};
}

}  // namespace synod::http_detail
