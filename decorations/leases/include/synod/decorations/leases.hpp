// File: decorations/leases.hpp
//
// Application leases: the cluster gives a name to one holder at a time (ADR 38).
//
//   struct Shop { synod::Leases leases; auto components() { return std::tie(leases); } … };
//   absl::StatusOr<synod::Lease> till = co_await synod::async_take_lease(node, "till", 5s, token);
//   if (till.ok() && till->is_held()) use(till->token());
//
// The node extends a lease after each third of its duration. Lease::is_held() stays true for 80% of
// the duration, measured from just before the node sent its last confirmed extension. A waiter
// whose node is silent for one duration loses its place.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <synod/cancellation.hpp>
#include <synod/component.hpp>
#include <synod/decoration.hpp>
#include <synod/node_link.hpp>

namespace synod {

// Passed to a state's `void on_lease(const synod::LeaseChange&)` on every node, in log order.
struct LeaseChange {
  enum class Kind : std::uint8_t { kTaken, kReleased, kExpired };

  Kind kind = Kind::kTaken;
  std::string name;
  std::uint64_t token = 0;
  RoundNum round;  // Of this change.

  friend bool operator==(const LeaseChange&, const LeaseChange&) = default;
  SYNOD_PRINTED(kind, name, token, round);
};

// The component: the holder and the queue of waiters for each name.
class Leases final : public Component {
 public:
  static constexpr ComponentTag kTag = 4;
  static constexpr std::string_view kName = "synod::Leases";
  static constexpr std::size_t kClaimsMax = 4096;  // Holders and waiters of all names.
  static constexpr std::size_t kNameBytesMax = 256;
  static constexpr Duration kDurationMin = std::chrono::seconds(1);
  static constexpr Duration kDurationMax = std::chrono::hours(24);

  // A holder or a waiter. It ends when its countdown does.
  struct Claim {
    std::uint64_t id = 0;  // Random.
    NodeId node;           // The node that extends it; 0: an operator took it with a command.
    Countdown countdown;

    static auto fields(auto& m) { return std::tie(m.id, m.node, m.countdown); }
    SYNOD_PRINTED(id, node, countdown);
  };
  struct Line {
    std::uint64_t token = 0;    // The round in which the first claim became the holder.
    std::vector<Claim> claims;  // Never empty.

    static auto fields(auto& m) { return std::tie(m.token, m.claims); }
    SYNOD_PRINTED(token, claims);
  };
  using Lines = std::map<std::string, Line, std::less<>>;

  // For apply(): refuse an entry whose token is no longer the holder's.
  [[nodiscard]] bool is_held(std::string_view name, std::uint64_t token) const;
  // Null if the name is free.
  [[nodiscard]] const Line* find(std::string_view name) const;
  [[nodiscard]] const Lines& lines() const { return lines_; }
  [[nodiscard]] bool is_full() const { return claims_ >= kClaimsMax; }

  // The node calls this after each change.
  template <class S>
  void tell(S& state) {
    constexpr bool kListens = requires(const LeaseChange& change) { state.on_lease(change); };
    static_assert(
        kListens || !requires { &S::on_lease; },
        "synod::Leases: on_lease() must have the signature "
        "`void on_lease(const synod::LeaseChange&)`");
    if constexpr (kListens) {
      for (const LeaseChange& change : std::exchange(news_, {})) state.on_lease(change);
    }
  }

  [[nodiscard]] ComponentTag tag() const override { return kTag; }
  [[nodiscard]] bool apply(RoundNum round, const Payload& payload) override;
  [[nodiscard]] Payload save() const override;
  [[nodiscard]] bool load(const Payload& saved) override;
  [[nodiscard]] Duration shortest_timeout() const override { return shortest_; }
  void pass(RoundNum round, const TimeStep& step) override;

 private:
  void take(RoundNum round, const std::string& name, Claim claim, bool waits);
  // Returns the next line.
  Lines::iterator end_claims(RoundNum round, Lines::iterator line, LeaseChange::Kind why,
                             const std::function<bool(const Claim&)>& ends);
  void count();

  Lines lines_;
  // These follow from lines_.
  std::size_t claims_ = 0;
  Duration shortest_ = Duration::max();
  std::vector<LeaseChange> news_;  // Of the last change.
};

struct LeaseOptions {
  template <class Rep, class Period>
  LeaseOptions(std::chrono::duration<Rep, Period> length)
      : duration(length) {}  // NOLINT: converts.
  LeaseOptions(Duration length, Duration wait_for) : duration(length), wait(wait_for) {}

  // If the holder's node falls silent, the lease ends after this time, or up to 50% later.
  Duration duration;
  // How long to wait in line for a lease that is held. Duration::max(): without limit.
  Duration wait = Duration::zero();
};

namespace leases {
struct Grant;
struct Claimant;
}  // namespace leases

// A lease that the caller holds. The node extends it until this object releases it or is destroyed.
// Its const functions may be called from any thread.
class Lease {
 public:
  Lease() = default;  // Holds nothing.
  Lease(Lease&&) noexcept = default;
  Lease& operator=(Lease&& other) noexcept;
  ~Lease() { release(); }

  // While this is true, and all clocks keep within 10% of true time, no other holder exists. It may
  // turn false during an outage and true again afterwards. It sends no message.
  [[nodiscard]] bool is_held() const { return remaining() > Duration::zero(); }
  // How much longer is_held() stays true at least, unless the lease is released or the node stops.
  [[nodiscard]] Duration remaining() const;
  // The lease was released or has expired, or the node has stopped. It will not be held again.
  [[nodiscard]] bool has_ended() const;
  // Higher than that of each earlier holder of the name. 0 if this object holds nothing.
  [[nodiscard]] std::uint64_t token() const;

  // is_held() is false at once. The node tells the cluster in the background, and retries while it
  // runs.
  void release();

 private:
  friend class Leaser;
  explicit Lease(std::shared_ptr<leases::Grant> grant) : grant_(std::move(grant)) {}

  std::shared_ptr<leases::Grant> grant_;
};

// The decoration. It takes, extends and releases the leases of its node.
class Leaser final : public Decoration {
 public:
  static constexpr std::string_view kName = "leases";
  using Taken = absl::AnyInvocable<void(absl::StatusOr<Lease>)>;

  Leaser();
  ~Leaser() override;

  // On the node's executor only; other callers use async_take_lease(). `link` leads to this node.
  void take(std::string name, LeaseOptions options, std::shared_ptr<NodeLink> link, Taken done);
  // The same, but gives the claim up after a terminal cancellation.
  void take_until(CancellationPtr cancellation, std::string name, LeaseOptions options,
                  std::shared_ptr<NodeLink> link, Taken done);
  // From any thread, for async_release_lease(). `done` may run inside a turn, so it must not throw.
  static void release(Lease& lease, absl::AnyInvocable<void(absl::Status)> done);

  [[nodiscard]] std::string_view name() const override { return kName; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_start(DecorationContext& context) override { context_ = &context; }
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override { return look_at_; }
  void on_deadline(DecorationContext& context) override;
  [[nodiscard]] std::vector<std::string_view> commands() const override;
  void on_command(Command command) override;
  void on_shut_down(DecorationContext& context) override;

 private:
  using Claimant = leases::Claimant;

  void claim(std::unique_ptr<Claimant> claimant);
  void release_claim(std::uint64_t claim, absl::AnyInvocable<void(absl::Status)> done);
  void append(Claimant& claimant, AppendRequest request);
  void on_appended(std::uint64_t claim, Timestamp asked_at, const absl::Status& status);
  void look_at(Claimant& claimant, bool after_own_entry);
  void extend_if_due(Claimant& claimant);
  void append_release(Claimant& claimant);
  void on_claim_gone(Claimant& claimant, const Leases& state);
  void give_up(Claimant& claimant, absl::Status why);
  void end(Claimant& claimant, const absl::Status& why);

  DecorationContext* context_ = nullptr;                          // While the node runs.
  std::map<std::uint64_t, std::unique_ptr<Claimant>> claimants_;  // By the id of the claim.
  Timestamp look_at_ = Timestamp::max();
};

// Takes the lease `name`: void(absl::StatusOr<Lease>). The error is AlreadyExists if another holder
// has it, or still has it after LeaseOptions::wait. Waiters get it in the order in which they came.
// A cancelled call leaves the line, and releases the lease if it got it meanwhile.
template <class AnyNode, class Token>
auto async_take_lease(AnyNode& node, const std::string& name, LeaseOptions options, Token&& token) {
  const auto start = [name, options](const std::shared_ptr<NodeLink>& link, auto done,
                                     const CancellationPtr& cancellation) {
    link->call(&Leaser::take_until, std::move(done), cancellation, name, options, link);
  };
  return node.template async_call<absl::StatusOr<Lease>>(start, std::forward<Token>(token));
}

// As Lease::release(), for any completion token: void(absl::Status), Ok when the name is free for
// the next holder. After an error the node goes on trying. `lease` must live until the operation
// has begun.
template <class AnyNode, class Token>
auto async_release_lease(AnyNode& node, Lease& lease, Token&& token) {
  const auto start = [&lease](const auto& /*link*/, auto done, const auto& /*cancellation*/) {
    Leaser::release(lease, std::move(done));
  };
  return node.template async_call<absl::Status>(start, std::forward<Token>(token));
}

SYNOD_PRINTS_NAMES(LeaseChange::Kind);

}  // namespace synod
