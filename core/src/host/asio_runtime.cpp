#include <synod/asio_runtime.hpp>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <optional>
#include <utility>

#include <asio/basic_waitable_timer.hpp>
#include <asio/post.hpp>

#include <synod/detail/check.hpp>

#include "host/shared/quick_strand.hpp"

namespace synod {
namespace {

using Timer = asio::basic_waitable_timer<std::chrono::steady_clock,
                                         asio::wait_traits<std::chrono::steady_clock>, Strand>;

// The timer's clock stops while the machine is suspended, and may drift. So the runtime checks the
// deadline at least this often.
constexpr Duration kWaitMax = std::chrono::hours(1);

// A busy leader moves the deadline of its commits with every append. A timer that followed it would
// wake the node in vain each millisecond. So after such a wake-up the timer rests for this long.
// The node still looks at its deadlines in every turn.
constexpr Duration kTimerRest = std::chrono::milliseconds(4);

}  // namespace

// Shared with pending handlers, which may outlive the runtime.
struct AsioRuntime::Shared : std::enable_shared_from_this<Shared> {
  explicit Shared(Strand on) : strand(std::move(on)) {}

  [[nodiscard]] Timestamp due() const { return std::max(deadline, rests_until); }

  void arm() {
    armed_for = due();
    const Timestamp now = boot_time();
    const Duration wait = armed_for > now ? armed_for.since(now) : Duration(0);
    if (!timer.has_value()) timer.emplace(strand.strand());
    timer->expires_after(std::min(wait, kWaitMax));
    auto on_time = [self = shared_from_this()](const asio::error_code& error) {
      if (!error && !self->closed) self->woken();
    };
    strand.with_handler(std::move(on_time),
                        [this](auto handler) { timer->async_wait(std::move(handler)); });
  }

  void woken() {
    armed_for = Timestamp::max();
    if (deadline == Timestamp::max()) return;
    // The timer was armed for an earlier deadline than the one that holds now.
    if (const Timestamp now = boot_time(); now < deadline) {
      rests_until = now.after(kTimerRest);
      return arm();
    }
    deadline = Timestamp::max();
    waker();
  }

  const QuickStrand strand;
  absl::AnyInvocable<void()> waker;  // Constant after on_wake().
  // On the strand only.
  std::optional<Timer> timer;  // Made late, so that no constructor needs a descriptor.
  Timestamp deadline = Timestamp::max();
  Timestamp armed_for = Timestamp::max();  // Never after due(), unless that is max().
  Timestamp rests_until;
  bool closed = false;
};

AsioRuntime::AsioRuntime(const asio::any_io_executor& executor) : AsioRuntime(Strand(executor)) {}

AsioRuntime::AsioRuntime(Strand strand) : shared_(std::make_shared<Shared>(std::move(strand))) {}

AsioRuntime::~AsioRuntime() {
  shared_->closed = true;
  if (shared_->timer.has_value()) shared_->timer->cancel();
}

std::shared_ptr<const QuickStrand> AsioRuntime::quick_strand() const {
  return {shared_, &shared_->strand};
}

const Strand& AsioRuntime::strand() const { return shared_->strand.strand(); }

Timestamp AsioRuntime::boot_time() {
  timespec time = {};
  const int failed = clock_gettime(CLOCK_BOOTTIME, &time);
  SYNOD_CHECK(failed == 0, "CLOCK_BOOTTIME is there on every Linux");
  return Timestamp(std::int64_t{time.tv_sec} * 1'000'000 + time.tv_nsec / 1'000);
}

Timestamp AsioRuntime::now() { return boot_time(); }

LogDate AsioRuntime::date() {
  return std::chrono::floor<LogDate::duration>(std::chrono::system_clock::now());
}

void AsioRuntime::post(absl::AnyInvocable<void()> work) {
  shared_->strand.post([shared = shared_, work = std::move(work)]() mutable {
    if (!shared->closed) work();
  });
}

void AsioRuntime::wake_at(Timestamp deadline) {
  SYNOD_CHECK(shared_->waker != nullptr, "on_wake() comes before the first wake_at()");
  shared_->deadline = deadline;
  if (shared_->due() < shared_->armed_for) shared_->arm();
}

void AsioRuntime::rest() {
  shared_->deadline = shared_->armed_for = Timestamp::max();
  if (shared_->timer.has_value()) shared_->timer->cancel();
}

void AsioRuntime::on_wake(absl::AnyInvocable<void()> waker) {
  SYNOD_CHECK(shared_->waker == nullptr, "on_wake() is called once");
  shared_->waker = std::move(waker);
}

}  // namespace synod
