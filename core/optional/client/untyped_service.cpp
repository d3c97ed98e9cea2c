#include <synod/detail/service/untyped_service.hpp>

#include <string>
#include <utility>

#include <synod/admin_port.hpp>
#include <synod/detail/feed_source.hpp>
#include <synod/detail/typed_append.hpp>
#include <synod/fields.hpp>
#include <synod/node_link.hpp>

namespace synod {

UntypedService::UntypedService(NodeCorePtr core) : core_(std::move(core)) {}
UntypedService::~UntypedService() = default;

const std::string& UntypedService::name() const { return core_->cluster_name(); }

ClusterId UntypedService::cluster() const { return core_->cluster_id(); }

bool UntypedService::uses_tls() const { return core_->uses_tls(); }

void UntypedService::on_refused(RefusalReason reason, std::string text) {
  core_->post(&NodeCore::on_client_refused, reason, std::move(text));
}

void UntypedService::administer(const std::string& user, const std::string& line,
                                absl::AnyInvocable<void(std::string)> done) {
  AdminPort::log_command(*core_, "user " + user, line);
  AdminPort::ask(core_, line, std::move(done));
}

void UntypedService::open_session(SessionOptions options,
                                  absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) {
  core_->post(&NodeCore::open_session, options, std::move(done));
}

void UntypedService::end_session(SessionId session, const Caller& caller,
                                 absl::AnyInvocable<void(absl::Status)> done) {
  core_->post(&NodeCore::end_session, session, caller, std::move(done));
}

void UntypedService::follow(RoundNum after, FollowOptions options, const QueryObserverPtr& observer,
                            Done done) {
  if (observer != nullptr) options.is_awaited = [observer] { return observer->has_client(); };
  auto on_page = [observer,
                  done = std::move(done)](const absl::StatusOr<FeedPage<Payload>>& page) mutable {
    if (!page.ok()) return done(page.status());
    if (observer == nullptr) return done(to_payload(*page));
    if (!observer->on_enter()) return done(append_request::invalid("nobody can take the page"));
    Payload bytes = to_payload(*page);
    const bool is_taken = observer->on_answered(bytes.size());
    observer->on_return();
    if (!is_taken) return done(append_request::invalid("nobody can take the page"));
    done(std::move(bytes));
  };
  follow_at(*link_to(core_), after, std::move(options), std::move(on_page));
}

void UntypedService::ask(const Payload& query, ReadOptions options, Done done) {
  ask_observed(query, options, false, anonymous_client(), nullptr, std::move(done));
}

void UntypedService::ask_with_round(const Payload& query, ReadOptions options, Done done) {
  ask_observed(query, options, true, anonymous_client(), nullptr, std::move(done));
}

}  // namespace synod
