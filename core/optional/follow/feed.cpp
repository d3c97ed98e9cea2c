// The calls of consumers: where their entries come from, and when they end.
#include <synod/feed.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <synod/journal.hpp>
#include <synod/status.hpp>

#include "journal/follow/entry_window.hpp"
#include "journal/follow/kept_files.hpp"
#include "journal/follow/past_entries.hpp"

namespace synod {
namespace {

constexpr Duration kFollowTimeout = std::chrono::seconds(10);
// After it has handed out this much, the feed leaves the node's thread to others for a moment.
constexpr std::uint64_t kBytesAtOnce = 2u << 20;
constexpr Duration kFeedPause = std::chrono::milliseconds(1);

absl::Status feed_error(AppendErrorKind kind, std::string detail = {}) {
  return to_status({.kind = kind, .fate = Fate::kDidNotHappen, .detail = std::move(detail)});
}

// Not kNoState: its code, FailedPrecondition, tells a consumer to give up its position.
absl::Status not_ready(std::string why) {
  return feed_error(AppendErrorKind::kPassive, std::move(why));
}

absl::Status entries_are_gone(RoundNum after, const std::string& why) {
  AppendError error{.kind = AppendErrorKind::kRangeFull, .fate = Fate::kDidNotHappen};
  error.id.origin.round = after;
  error.detail = "this node does not have the entries after round " + to_string(after) + ": " + why;
  return to_status(error);
}

}  // namespace

class Feed::Implementation {
 public:
  explicit Implementation(const Options& options) : options_(options) {}

  void attach(Storage& storage);
  void start(DecorationContext& context);
  void follow(RoundNum after, FollowOptions options, PageDone done);
  void release(RoundNum through) {
    if (kept_ != nullptr) kept_->release(through);
  }
  void on(const Event& event);
  [[nodiscard]] Timestamp deadline() const { return arrivals_.empty() ? serve_at_ : Timestamp(); }
  void on_deadline();
  void stop();

 private:
  using Answer = std::optional<absl::StatusOr<FeedPage<Payload>>>;  // Empty: not yet.
  struct Call {
    RoundNum after;  // Rises over rounds that have nothing for the consumer.
    FollowOptions options;
    PageDone done;
    Timestamp wait_until = {};
    Timestamp deadline = {};
    bool has_asked = false;                           // For a linearizable read.
    std::optional<absl::Status> read = std::nullopt;  // Its result.
  };

  void serve();
  void end_abandoned();
  [[nodiscard]] Answer answer(std::uint64_t number, Call& call);
  [[nodiscard]] Answer answer_from_journal(Call& call);
  [[nodiscard]] Answer answer_without_entries(std::uint64_t number, Call& call);

  const Options options_;
  DecorationContext* context_ = nullptr;  // Null unless the node runs.
  bool has_stopped_ = false;
  ClusterId cluster_;                        // 0 until the node knows its founding.
  std::shared_ptr<follow::KeptFiles> kept_;  // Null unless the storage is a journal.
  std::optional<follow::PastEntries> past_;  // Likewise.
  follow::EntryWindow recent_;               // Ends with the last round that was applied.
  std::map<std::uint64_t, Call> calls_;      // The oldest first.
  std::vector<Call> arrivals_;               // They wait for a turn, which knows the time.
  std::uint64_t last_call_ = 0;
  bool waits_for_journal_ = false;
  Timestamp serve_at_ = Timestamp::max();
  Timestamp pause_until_;  // Nothing ends a pause early.
};

void Feed::Implementation::attach(Storage& storage) {
  auto* const journal = dynamic_cast<Journal*>(&storage);
  if (journal == nullptr) return;
  kept_ = std::make_shared<follow::KeptFiles>(options_.keep_bytes);
  past_.emplace(kept_, options_.readers_max, [this] {
    if (waits_for_journal_) serve();
  });
  journal->entrust(kept_);
}

void Feed::Implementation::start(DecorationContext& context) {
  context_ = &context;
  const ReplicaView view = context.replica();
  recent_ = follow::EntryWindow(view.applied);
  if (kept_ != nullptr) kept_->applied() = {view.applied, view.void_rounds};
}

void Feed::Implementation::stop() {
  context_ = nullptr;
  has_stopped_ = true;
  serve_at_ = Timestamp::max();
  const absl::Status stopped = feed_error(AppendErrorKind::kShutDown);
  for (auto& [number, call] : std::exchange(calls_, {})) call.done(stopped);
  for (Call& call : std::exchange(arrivals_, {})) call.done(stopped);
}

void Feed::Implementation::follow(RoundNum after, FollowOptions options, PageDone done) {
  if (has_stopped_) return done(feed_error(AppendErrorKind::kShutDown));
  if (context_ == nullptr) return done(not_ready("the node has not finished its start"));
  if (calls_.size() + arrivals_.size() >= options_.calls_max) end_abandoned();
  if (calls_.size() + arrivals_.size() >= options_.calls_max) {
    return done(feed_error(AppendErrorKind::kOverloaded,
                           "too many consumers are waiting (Feed::Options::calls_max)"));
  }
  options.wait = std::clamp(options.wait, Duration::zero(), kFollowWaitMax);
  options.bytes_max = std::min(options.bytes_max, kPageBytesMax);
  if (options.timeout <= Duration::zero()) options.timeout = kFollowTimeout;
  arrivals_.push_back({after, options, std::move(done)});
}

void Feed::Implementation::end_abandoned() {
  std::vector<PageDone> abandoned;
  for (auto& [number, call] : calls_) {
    if (call.options.is_awaited && !call.options.is_awaited())
      abandoned.push_back(std::exchange(call.done, nullptr));
  }
  std::erase_if(calls_, [](const auto& each) { return each.second.done == nullptr; });
  for (PageDone& done : abandoned) done(feed_error(AppendErrorKind::kInvalid, "nobody waits"));
}

void Feed::Implementation::on_deadline() {
  for (Call& call : std::exchange(arrivals_, {})) {
    call.wait_until = context_->now().after(call.options.wait);
    call.deadline = call.wait_until.after(call.options.timeout);
    calls_.emplace(++last_call_, std::move(call));
  }
  serve();
}

void Feed::Implementation::on(const Event& event) {
  if (const auto* const applied = std::get_if<Applied>(&event)) {
    const RoundNum before = applied->placed.round.previous();
    if (recent_.through() != before) recent_ = follow::EntryWindow(before);
    recent_.add(applied->placed.entry, applied->skipped.has_value());
    recent_.shrink_to(options_.memory_bytes);
  } else if (const auto* const installed = std::get_if<Installed>(&event)) {
    if (recent_.through() != installed->round) recent_ = follow::EntryWindow(installed->round);
  } else if (std::holds_alternative<SkipEnded>(event) && context_ != nullptr) {
    if (kept_ != nullptr) kept_->applied().voids = context_->replica().void_rounds;
  } else {
    return;
  }
  if (kept_ != nullptr) kept_->applied().last = recent_.through();
  if (!calls_.empty()) serve_at_ = Timestamp();
}

// This also runs between turns, when the node sets no timer. So each call's times count from its
// beginning on, whatever it waits for.
void Feed::Implementation::serve() {
  if (context_ == nullptr) return;
  const Timestamp now = context_->now();
  if (now < pause_until_) {
    serve_at_ = pause_until_;
    return;
  }
  serve_at_ = Timestamp::max();
  waits_for_journal_ = false;
  if (cluster_ == ClusterId()) cluster_ = context_->replica().cluster_id;
  std::uint64_t bytes = 0;
  for (auto next = calls_.begin(); next != calls_.end();) {
    if (bytes >= kBytesAtOnce) {
      serve_at_ = pause_until_ = now.after(kFeedPause);
      return;
    }
    Call& call = next->second;
    Answer result = answer(next->first, call);
    if (!result.has_value()) {
      serve_at_ = std::min(serve_at_, call.wait_until > now ? call.wait_until : call.deadline);
      ++next;
      continue;
    }
    if (result->ok()) {
      (*result)->cluster = cluster_;
      for (const auto& each : (*result)->entries) bytes += follow::EntryWindow::cost(each);
    }
    PageDone done = std::move(call.done);
    next = calls_.erase(next);
    done(*std::move(result));
  }
}

Feed::Implementation::Answer Feed::Implementation::answer(std::uint64_t number, Call& call) {
  if (absl::Status wrong = check_history(call.options.cluster, cluster_); !wrong.ok()) return wrong;
  Answer result = answer_from_journal(call);
  if (!result.has_value() && call.after >= recent_.after()) {
    result = recent_.has_entry_after(call.after) ? recent_.page(call.after, call.options.bytes_max)
                                                 : answer_without_entries(number, call);
  }
  if (result.has_value() || context_->now() < call.deadline) return result;
  return feed_error(AppendErrorKind::kDeadline, call.after < recent_.after()
                                                    ? "the node is still reading its journal"
                                                    : "the node cannot tell whether it is behind");
}

Feed::Implementation::Answer Feed::Implementation::answer_from_journal(Call& call) {
  while (call.after < recent_.after()) {
    if (!past_.has_value()) return entries_are_gone(call.after, "its storage is not a journal");
    const absl::StatusOr<const follow::EntryWindow*> found = past_->look(call.after);
    if (!found.ok()) {
      const std::string why(found.status().message());
      const bool lasts = absl::IsDataLoss(found.status()) || is_unreadable(found.status());
      return lasts ? entries_are_gone(call.after, why) : feed_error(AppendErrorKind::kStorage, why);
    }
    if (*found == nullptr) {
      waits_for_journal_ = true;
      break;
    }
    if ((*found)->has_entry_after(call.after))
      return (*found)->page(call.after, call.options.bytes_max);
    call.after = (*found)->through();
  }
  return std::nullopt;
}

// A node that is cut off must not tell its consumers for ever that there is nothing new.
Feed::Implementation::Answer Feed::Implementation::answer_without_entries(std::uint64_t number,
                                                                          Call& call) {
  if (context_->now() >= call.wait_until && !std::exchange(call.has_asked, true)) {
    context_->read({call.deadline, [this, number](absl::Status status) {
                      const auto found = calls_.find(number);
                      if (found == calls_.end()) return;
                      found->second.read = std::move(status);
                      serve_at_ = Timestamp();
                    }});
  }
  if (!call.read.has_value()) return std::nullopt;
  if (absl::IsFailedPrecondition(*call.read)) return not_ready("the node has no state");
  if (!call.read->ok()) return *call.read;
  if (call.after <= recent_.through()) return recent_.page(call.after, call.options.bytes_max);
  return feed_error(AppendErrorKind::kInvalid,
                    "the log ends at round " + to_string(recent_.through()) + ", before round " +
                        to_string(call.after) + ": is that a round of another cluster?");
}

Feed::Feed(Options options) : implementation_(std::make_unique<Implementation>(options)) {}
Feed::~Feed() = default;

void Feed::release(RoundNum through) { implementation_->release(through); }
void Feed::attach(Storage& storage) { implementation_->attach(storage); }
void Feed::follow(RoundNum after, FollowOptions options, PageDone done) {
  implementation_->follow(after, options, std::move(done));
}
void Feed::on_start(DecorationContext& context) { implementation_->start(context); }
void Feed::on_event(DecorationContext& /*context*/, const Event& event) {
  implementation_->on(event);
}
Timestamp Feed::deadline() const { return implementation_->deadline(); }
void Feed::on_deadline(DecorationContext& /*context*/) { implementation_->on_deadline(); }
void Feed::on_shut_down(DecorationContext& /*context*/) { implementation_->stop(); }

RoundNum round_before_gap(const absl::Status& gone) {
  return append_error(gone).value_or(AppendError()).id.origin.round;
}

void release_feed(NodeLink& node, RoundNum through) {
  node.run([through](const absl::StatusOr<NodeLink::Decorations>& all) {
    for (Decoration* const each : all.value_or(NodeLink::Decorations())) {
      if (auto* const feed = dynamic_cast<Feed*>(each)) feed->release(through);
    }
  });
}

}  // namespace synod
