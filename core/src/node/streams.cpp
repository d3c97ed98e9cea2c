#include "node/streams.hpp"

#include <atomic>
#include <memory>
#include <string>
#include <utility>

#include <synod/status.hpp>

#include "node/appends/call_order.hpp"

namespace synod {

// Only the atomic members may be used on another thread than the owner's.
class OrderedStream {
 public:
  struct Waiting {
    AppendRun run;
    Cancellation* cancellation;  // The callers of `run` own it.
  };

  std::atomic<Streams*> owner = nullptr;
  std::atomic<bool> has_refusal = false;
  CallOrder<RunResult> order;
  OriginId row;                  // Nil before it is open, and after its end.
  std::vector<Waiting> waiting;  // For the row, from place 1 on.
  std::uint64_t at_runner = 0;   // Requests whose ends refer to this stream.
};

OrderedStreamPtr make_ordered_stream() { return std::make_shared<OrderedStream>(); }

namespace {

absl::Status stream_refusal(AppendErrorKind kind, std::string why) {
  return to_status({.kind = kind, .fate = Fate::kDidNotHappen, .detail = std::move(why)});
}

void end_if_cancelled(OrderedStream* stream, std::uint64_t place,
                      const Cancellation& cancellation) {
  if (stream == nullptr || stream->waiting.empty()) return;
  if (cancellation.ends_with(Fate::kDidNotHappen)) {
    stream->order.end(place, cancelled_status(Fate::kDidNotHappen));
  }
}

// Takes the callers out of `run`, for the order. Returns the place of its first append.
std::uint64_t enlist(OrderedStream& stream, AppendRun& run,
                     std::shared_ptr<AppendCallers> results) {
  const std::size_t count = run.size();
  const std::uint64_t place = stream.order.next();
  auto tell = [callers = run.exchange_callers({std::move(results), place})](
                  absl::StatusOr<RunResult> told) mutable {
    RunResult result = told.ok() ? *std::move(told) : RunResult{told.status()};
    const auto [all, first] = callers;  // The call may destroy this function.
    callers.place += result.count;
    all->end(first, std::move(result));
  };
  return stream.order.add(std::move(tell), count);
}

}  // namespace

// Stands between the runner and the callers of a run. Its places are those of the stream.
class Streams::Results final : public AppendCallers {
 public:
  Results(OrderedStream& stream, CancellationPtr cancellation)
      : stream_(stream), cancellation_(std::move(cancellation)) {}

  void end(std::size_t place, RunResult&& result) override {
    stream_.owner.load()->on_ended(stream_, place, std::move(result));
  }

 private:
  OrderedStream& stream_;
  CancellationPtr cancellation_;  // The runner refers to it.
};

// A waiting call refers to its stream.
Streams::~Streams() {
  for (const OrderedStreamPtr& stream : streams_) {
    stream->has_refusal = true;
    stream->order.drop();
    stream->waiting.clear();
  }
}

void Streams::note_refusal(OrderedStream& stream) { stream.has_refusal = true; }

absl::Status Streams::admit(const OrderedStreamPtr& stream, const AppendRun& run) {
  Streams* owner = stream->owner;
  if (owner == nullptr && stream->owner.compare_exchange_strong(owner, this)) {
    forget_unused();
    streams_.push_back(stream);
  } else if (owner != this) {
    return stream_refusal(AppendErrorKind::kInvalid, "this ordered stream belongs to another node");
  }
  if (stream->has_refusal || stream->order.is_broken()) return after_failure(Fate::kDidNotHappen);
  if (!run.id().is_nil()) {
    return stream_refusal(AppendErrorKind::kInvalid,
                          "an append cannot have both a stream and a session: open the session "
                          "with SessionOptions::ordered");
  }
  if (stream->row.is_nil() && room_to_wait(run) == 0) {
    return stream_refusal(
        AppendErrorKind::kOverloaded,
        "wait for earlier appends, or raise Limits::appends_max and appends_bytes_max");
  }
  return absl::OkStatus();
}

void Streams::append(const OrderedStreamPtr& given, AppendRun&& run,
                     const CancellationPtr& cancellation) {
  while (run.size() > 0) {
    if (absl::Status refusal = admit(given, run); !refusal.ok()) {
      note_refusal(*given);
      const auto [callers, place] = run.drop_front(1);
      callers->end(place, {std::move(refusal)});
    } else if (given->row.is_nil()) {
      wait_for_row(given, run.take_front(room_to_wait(run)), cancellation);
    } else {
      const std::uint64_t place =
          enlist(*given, run, std::make_shared<Results>(*given, cancellation));
      return send(*given, place, std::move(run), cancellation.get());
    }
  }
}

std::size_t Streams::room_to_wait(const AppendRun& run) const {
  std::size_t count = 0;
  std::uint64_t bytes = waiting_bytes_;
  for (const Entry& entry : run.entries()) {
    if (waiting_ + count >= parts_.limits.appends_max || bytes >= parts_.limits.appends_bytes_max)
      break;
    ++count;
    bytes += entry.payload.size();
  }
  return count;
}

void Streams::wait_for_row(const OrderedStreamPtr& given, AppendRun&& run,
                           const CancellationPtr& cancellation) {
  OrderedStream* const stream = given.get();
  const std::uint64_t place =
      enlist(*stream, run, std::make_shared<Results>(*stream, cancellation));
  const Timestamp deadline = run.terms.deadline;
  waiting_ += run.size();
  waiting_bytes_ += run.payload_bytes(run.size());
  stream->waiting.push_back({std::move(run), cancellation.get()});
  if (cancellation != nullptr) {
    cancellation->listen([weak = std::weak_ptr(given), place, own = cancellation.get()] {
      end_if_cancelled(weak.lock().get(), place, *own);
    });
    end_if_cancelled(stream, place, *cancellation);
  }
  if (place == 1) open(*stream, deadline);
}

void Streams::open(OrderedStream& stream, Timestamp deadline) {
  ++stream.at_runner;
  parts_.sessions.open_row(
      {.timeout = Duration::zero(), .nonce = nonces_.next(), .ordered = true}, deadline,
      [this, &stream](const absl::StatusOr<SessionId>& opened) { on_opened(stream, opened); });
}

void Streams::on_opened(OrderedStream& stream, const absl::StatusOr<SessionId>& opened) {
  std::vector<OrderedStream::Waiting> waiting = std::exchange(stream.waiting, {});
  if (opened.ok()) {
    stream.row = opened->origin;
    parts_.state.keep_outcomes_of_stream(stream.row, true);
  } else {
    AppendError error = append_error(opened.status()).value_or(AppendError());
    error.fate = Fate::kDidNotHappen;  // The entries never left.
    stream.order.end(1, to_status(error));
  }
  std::uint64_t next = 1;
  for (auto& [run, cancellation] : waiting) {
    waiting_ -= run.size();
    waiting_bytes_ -= run.payload_bytes(run.size());
    const std::uint64_t place = std::exchange(next, next + run.size());
    if (stream.order.may_send(place)) send(stream, place, std::move(run), cancellation);
  }
  --stream.at_runner;
}

void Streams::send(OrderedStream& stream, std::uint64_t place, AppendRun&& run,
                   Cancellation* cancellation) {
  for (Entry& entry : run.entries_to_change()) {
    entry.id = {stream.row, place++};
    entry.released_below = stream.order.first();
  }
  run.terms.is_first = true;
  stream.at_runner += run.size();
  parts_.upgrades.append(std::move(run), cancellation);
}

// The end of the row also ends the later entries, which wait at some node for the failed one.
void Streams::on_ended(OrderedStream& stream, std::uint64_t place, RunResult&& result) {
  const std::size_t count = result.count;
  result.first.ok() ? stream.order.end(place, std::move(result), count)
                    : stream.order.end(place, result.first.status());
  if (stream.order.has_ended()) end_row(stream);
  stream.at_runner -= count;
}

// If this append fails, the row stays until the table needs its place.
void Streams::end_row(OrderedStream& stream) {
  const OriginId row = std::exchange(stream.row, {});
  if (row.is_nil()) return;
  parts_.state.keep_outcomes_of_stream(row, false);
  AppendRequest request;
  request.entry = entry_of(EndOrigin{row});
  parts_.runner.append(std::move(request));
}

void Streams::forget_unused() {
  std::erase_if(streams_, [this](const OrderedStreamPtr& stream) {
    const bool is_unused = stream.use_count() == 1 && stream->at_runner == 0;
    if (is_unused) end_row(*stream);
    return is_unused;
  });
}

}  // namespace synod
