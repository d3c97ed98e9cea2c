// What a request for the description may cost its node.
#include "http/call.hpp"

#include <stdexcept>
#include <string>

#include <gmock/gmock.h>
#include <asio/io_context.hpp>

namespace synod::http_detail::call_test {
namespace {

class IdleService final : public ClientService {
 public:
  [[nodiscard]] const std::string& name() const override { return name_; }
  [[nodiscard]] ClusterId cluster() const override { return {}; }
  void open_session(SessionOptions, absl::AnyInvocable<void(absl::StatusOr<SessionId>)>) override {}
  void end_session(SessionId, const Caller&, absl::AnyInvocable<void(absl::Status)>) override {}
  void append(const Payload&, AppendOptions, Done) override {}
  void ask(const Payload&, ReadOptions, Done) override {}

 private:
  std::string name_ = "test";
};

struct DepartedCaller final : QueryObserver {
  bool on_enter() override { return false; }
  void on_return() override {}
};

// Describes a state whose entries have this schema.
Call::Report description_with(json::Describe entry, const QueryObserverPtr& observer) {
  Site site;
  site.codecs.push_back({.service_type = &typeid(IdleService),
                         .title = "Idle",
                         .appends = {{"", nullptr, entry, {Reply()}}}});
  asio::io_context io;
  const auto call = std::make_shared<Call>(
      std::make_shared<const Site>(std::move(site)),
      Call::Order{{.action = Action::kDescription}, {}, {}, SIZE_MAX, Strand(io.get_executor())});
  IdleService service;
  bool has_ended = false;
  call->run(service, anonymous_client(), Duration(1), observer,
            [&](const absl::StatusOr<Payload>& result) { has_ended = result.ok(); });
  EXPECT_TRUE(has_ended);
  return call->take_report();
}

TEST(Description, AFunctionOfTheUserThatThrowsFailsOnlyTheRequest) {
  const Call::Report report = description_with(
      [](json::Schemas&) -> std::string { throw std::runtime_error("it has no name"); }, nullptr);
  ASSERT_TRUE(report.problem.has_value());
  EXPECT_EQ(report.problem->code, Code::kInternalError);
  EXPECT_THAT(report.problem->detail, ::testing::HasSubstr("it has no name"));
}

TEST(Description, IsNotMadeForACallerThatHasGone) {
  const json::Describe any = [](json::Schemas&) -> std::string { return json::kAnySchema; };
  EXPECT_FALSE(description_with(any, nullptr).response.empty());
  EXPECT_TRUE(description_with(any, std::make_shared<DepartedCaller>()).response.empty());
}

}  // namespace
}  // namespace synod::http_detail::call_test
