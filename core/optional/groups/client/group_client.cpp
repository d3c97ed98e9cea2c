#include <synod/groups/group_client.hpp>

#include <memory>
#include <utility>

#include <synod/fields.hpp>

#include "groups/client/group_client_core.hpp"

namespace synod::groups {
namespace {

// What a Client sees of one group.
class GroupHandle final : public ClientCore {
 public:
  GroupHandle(std::shared_ptr<GroupClientCore> client, LaneKey key)
      : client_(std::move(client)), key_(std::move(key)) {}

  [[nodiscard]] const Strand& strand() const override { return client_->strand(); }
  void begin(Begin request, client_calls::Done done, const CancellationPtr& cancellation) override {
    if (key_.first != GroupId(0))
      return client_->begin_in(key_, request, std::move(done), cancellation);
    done(append_request::invalid("group 0 is that of the machines, and serves no clients"));
  }
  void note_refused_append() override { client_->note_refused_append_in(key_); }
  void close(GroupClientCore::Closed done) override {
    if (done) client_->close_group(key_, std::move(done));
  }

 private:
  std::shared_ptr<GroupClientCore> client_;
  LaneKey key_;
};

// An order travels as a query, whose errors all say that it had no effect.
absl::Status verdict_in(const absl::StatusOr<Payload>& answer) {
  if (!answer.ok()) {
    AppendError error = append_error(answer.status()).value_or(AppendError());
    if (error.kind == AppendErrorKind::kUnacceptable || error.kind == AppendErrorKind::kInvalid)
      return answer.status();
    error.fate = Fate::kUnknown;
    return to_status(error);
  }
  CatalogVerdict verdict;
  if (!from_bytes(answer->bytes(), verdict) ||
      verdict.code > static_cast<std::uint32_t>(absl::StatusCode::kUnauthenticated)) {
    return append_request::invalid("the machine's answer is malformed", Fate::kUnknown);
  }
  const auto* const text = reinterpret_cast<const char*>(verdict.text.bytes().data());
  return {static_cast<absl::StatusCode>(verdict.code), {text, verdict.text.size()}};
}

}  // namespace

GroupClient::GroupClient(const asio::any_io_executor& executor, ClientOptions options,
                         GroupClientOptions more)
    : core_(std::make_shared<GroupClientCore>(executor, std::move(options), more)) {}

GroupClient::~GroupClient() {
  if (core_ != nullptr) client_calls::close(core_, nullptr);
}

ClientCorePtr GroupClient::core_of(GroupId id, std::string kind) const {
  return std::make_shared<GroupHandle>(std::static_pointer_cast<GroupClientCore>(core_),
                                       LaneKey(id, std::move(kind)));
}

Payload GroupClient::creation(GroupId id, const GroupPlan& plan) {
  return to_payload(CatalogRequest{CatalogVerb::kCreate, id, to_payload(plan)});
}

Payload GroupClient::removal(GroupId id) {
  return to_payload(CatalogRequest{CatalogVerb::kRemove, id});
}

void GroupClient::order(const ClientCorePtr& core, Payload order,
                        absl::AnyInvocable<void(absl::Status)> done) {
  client_calls::ask(core, std::move(order), {},
                    [done = std::move(done)](const absl::StatusOr<Payload>& answer) mutable {
                      done(verdict_in(answer));
                    });
}

}  // namespace synod::groups
