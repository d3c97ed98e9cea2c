#include "groups/local_group.hpp"

#include <utility>

#include <asio/steady_timer.hpp>

#include "groups/retry_later.hpp"

namespace synod::groups {

struct LocalGroup::Opener {
  asio::steady_timer timer;
  OpenDone done;  // Null once it is called.
};

template <class Result>
auto LocalGroup::back_to(void (LocalGroup::*method)(const Result&)) {
  return [weak = weak_from_this(), strand = driver_.strand(), method](const Result& result) {
    post_to(strand, [weak, method, result] {
      const auto self = weak.lock();
      if (self != nullptr && self->runs()) ((*self).*method)(result);
    });
  };
}

bool LocalGroup::runs() const {
  return phase_ == GroupPhase::kStarting || phase_ == GroupPhase::kServing;
}

void LocalGroup::advance() {
  if (phase_ == GroupPhase::kWaiting) return start();
  if (!runs() || record_.identity == ClusterId()) return;
  if (identity_ != ClusterId() && identity_ != record_.identity) {
    return fail(absl::DataLossError(
        "it was founded twice, because all its members lost their storage during the founding. No "
        "entry is lost: remove the group, and create another one"));
  }
  if (!has_started_ || identity_ == ClusterId()) return;
  phase_ = GroupPhase::kServing;
  answer_openers();
}

void LocalGroup::start() {
  phase_ = GroupPhase::kStarting;
  auto made = driver_.make_node(group_, record_, back_to(&LocalGroup::on_identity));
  if (!made.ok()) return fail(made.status());
  node_ = *std::move(made);
  node_.core->start(back_to(&LocalGroup::on_started));
}

void LocalGroup::on_started(const absl::Status& status) {
  if (!status.ok()) return fail(status);
  has_started_ = true;
  node_.core->post(&NodeCore::wait_stopped, back_to(&LocalGroup::fail));
  // All founders take part anyway, so one command is enough.
  if (record_.plan.members.front().id == driver_.machine()) found();
  advance();
}

void LocalGroup::found() {
  if (!runs() || identity_ != ClusterId() || record_.identity != ClusterId()) return;
  node_.core->post(&NodeCore::found, back_to(&LocalGroup::on_founding_ended));
}

void LocalGroup::on_founding_ended(const absl::StatusOr<ClusterId>& result) {
  if (absl::IsDeadlineExceeded(result.status())) found();
}

void LocalGroup::on_identity(const ClusterId& identity) {
  identity_ = identity;
  record_identity();
  advance();
}

// Each member does this, because any one may stop first.
void LocalGroup::record_identity() {
  if (!runs() || record_.identity != ClusterId()) return;
  driver_.change(Foundation{group_, identity_},
                 [weak = weak_from_this(), strand = driver_.strand()](const absl::Status& status) {
                   if (!status.ok()) retry_later(strand, weak, &LocalGroup::record_identity);
                 });
}

// Ok means that the application has shut the node down.
void LocalGroup::fail(const absl::Status& failure) {
  const absl::Status cause =
      failure.ok() ? absl::UnavailableError("its node was shut down") : failure;
  phase_ = GroupPhase::kFailed;
  failure_ = {cause.code(), describe(group_) + " has failed on machine " +
                                to_string(driver_.machine()) + ": " + std::string(cause.message())};
  driver_.report(group_, failure_);
  if (node_.core != nullptr) node_.core->post(&NodeCore::shut_down, [](const absl::Status&) {});
  answer_openers();
}

void LocalGroup::close(absl::Status reason, absl::AnyInvocable<void()> done) {
  phase_ = GroupPhase::kClosing;
  failure_ = std::move(reason);
  answer_openers();
  if (node_.core == nullptr) return post_to(driver_.strand(), std::move(done));
  node_.core->post(&NodeCore::shut_down,
                   [strand = kept_at_work(driver_.strand()), done = std::move(done)](
                       const absl::Status&) mutable { post_to(strand, std::move(done)); });
}

void LocalGroup::open(Duration timeout, OpenDone done) {
  if (phase_ == GroupPhase::kServing) return done(node_);
  if (!failure_.ok()) return done(failure_);
  const auto opener = std::make_shared<Opener>(
      Opener{asio::steady_timer(driver_.strand(), timeout), std::move(done)});
  std::erase_if(openers_, [](const auto& each) { return each.expired(); });
  openers_.push_back(opener);
  opener->timer.async_wait([opener, group = group_](const asio::error_code&) {
    if (opener->done == nullptr) return;
    std::exchange(opener->done, nullptr)(absl::DeadlineExceededError(
        describe(group) +
        " does not serve yet. A new group needs all its members to run, and to define its kind"));
  });
}

void LocalGroup::answer_openers() {
  for (const auto& each : std::exchange(openers_, {})) {
    const auto opener = each.lock();
    if (opener == nullptr || opener->done == nullptr) continue;
    opener->timer.cancel();
    open(Duration::zero(), std::exchange(opener->done, nullptr));
  }
}

}  // namespace synod::groups
