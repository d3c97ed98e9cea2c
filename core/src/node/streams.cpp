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
    AppendRequest request;
    CancellationPtr cancellation;
  };

  std::atomic<Streams*> owner = nullptr;
  std::atomic<bool> has_refusal = false;
  CallOrder<AppendReceipt> order;
  OriginId row;                  // Nil before it is open, and after its end.
  std::vector<Waiting> waiting;  // For the row, from place 1 on.
  std::uint64_t at_runner = 0;   // Callbacks that refer to this stream.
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

}  // namespace

// A waiting call refers to its stream.
Streams::~Streams() {
  for (const OrderedStreamPtr& stream : streams_) {
    stream->has_refusal = true;
    stream->order.drop();
    stream->waiting.clear();
  }
}

void Streams::note_refusal(OrderedStream& stream) { stream.has_refusal = true; }

absl::Status Streams::admit(const OrderedStreamPtr& stream, const AppendRequest& request) {
  Streams* owner = stream->owner;
  if (owner == nullptr && stream->owner.compare_exchange_strong(owner, this)) {
    forget_unused();
    streams_.push_back(stream);
  } else if (owner != this) {
    return stream_refusal(AppendErrorKind::kInvalid, "this ordered stream belongs to another node");
  }
  if (stream->has_refusal || stream->order.is_broken()) return after_failure(Fate::kDidNotHappen);
  if (!request.entry.id.is_nil()) {
    return stream_refusal(AppendErrorKind::kInvalid,
                          "an append cannot have both a stream and a session: open the session "
                          "with SessionOptions::ordered");
  }
  if (stream->row.is_nil() && (waiting_ >= parts_.limits.appends_max ||
                               waiting_bytes_ >= parts_.limits.appends_bytes_max)) {
    return stream_refusal(
        AppendErrorKind::kOverloaded,
        "wait for earlier appends, or raise Limits::appends_max and appends_bytes_max");
  }
  return absl::OkStatus();
}

void Streams::append(const OrderedStreamPtr& given, AppendRequest&& request,
                     CancellationPtr cancellation) {
  OrderedStream* const stream = given.get();
  if (absl::Status refusal = admit(given, request); !refusal.ok()) {
    note_refusal(*stream);
    return request.done(std::move(refusal));
  }
  const std::uint64_t place = stream->order.add(std::exchange(request.done, nullptr));
  if (!stream->row.is_nil())
    return send(*stream, place, std::move(request), std::move(cancellation));
  const Timestamp deadline = request.deadline;
  ++waiting_;
  waiting_bytes_ += request.entry.payload.size();
  stream->waiting.push_back({std::move(request), cancellation});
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
  std::uint64_t place = 0;
  for (auto& [request, cancellation] : waiting) {
    --waiting_;
    waiting_bytes_ -= request.entry.payload.size();
    if (stream.order.may_send(++place)) {
      send(stream, place, std::move(request), std::move(cancellation));
    }
  }
  --stream.at_runner;
}

void Streams::send(OrderedStream& stream, std::uint64_t place, AppendRequest&& request,
                   CancellationPtr cancellation) {
  request.entry.id = {stream.row, place};
  request.entry.released_below = stream.order.first();
  request.is_first = true;
  // This one is small enough to need no allocation.
  auto done = [&stream, place](absl::StatusOr<AppendReceipt> result) {
    stream.owner.load()->on_ended(stream, place, std::move(result));
  };
  Cancellation* const watched = cancellation.get();
  if (watched == nullptr) {
    request.done = done;
  } else {
    request.done = [done, kept = std::move(cancellation)](absl::StatusOr<AppendReceipt> result) {
      done(std::move(result));
    };
  }
  ++stream.at_runner;
  parts_.upgrades.append(std::move(request), watched);
}

// The end of the row also ends the later entries, which wait at some node for the failed one.
void Streams::on_ended(OrderedStream& stream, std::uint64_t place,
                       absl::StatusOr<AppendReceipt>&& result) {
  stream.order.end(place, std::move(result));
  if (stream.order.has_ended()) end_row(stream);
  --stream.at_runner;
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
