// File: untyped_service.hpp
//
// The calls of a NodeService that do not depend on the type of the state. They are compiled once,
// in the library. Not for applications: they use synod/client_port.hpp.
#pragma once

#include <string>

#include <synod/detail/client_service.hpp>
#include <synod/detail/node_core.hpp>

namespace synod {

// A derived class adds append() and ask_observed().
class UntypedService : public ClientService {
 public:
  explicit UntypedService(NodeCorePtr core);
  ~UntypedService() override;
  UntypedService(const UntypedService&) = default;
  UntypedService& operator=(const UntypedService&) = default;

  [[nodiscard]] const NodeCorePtr& core() const { return core_; }

  [[nodiscard]] const std::string& name() const override;
  [[nodiscard]] ClusterId cluster() const override;
  [[nodiscard]] bool uses_tls() const override;
  void on_refused(RefusalReason reason, std::string text) override;
  void administer(const std::string& user, const std::string& line,
                  absl::AnyInvocable<void(std::string)> done) override;
  void open_session(SessionOptions options,
                    absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) override;
  void end_session(SessionId session, const Caller& caller,
                   absl::AnyInvocable<void(absl::Status)> done) override;
  void follow(RoundNum after, FollowOptions options, const QueryObserverPtr& observer,
              Done done) override;
  void ask(const Payload& query, ReadOptions options, Done done) override;
  void ask_with_round(const Payload& query, ReadOptions options, Done done) override;

 private:
  NodeCorePtr core_;
};

}  // namespace synod
