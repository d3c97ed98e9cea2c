// The decorations that are built keep the contract, and each of its checks refuses a bad one.
#include <synod/testing/decoration_contract.hpp>

#include <map>
#include <stdexcept>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <synod/decorations/recommended.hpp>
#include <synod/simulation/list_state.hpp>

#ifdef SYNOD_HAS_LEASES
#include <synod/decorations/leases.hpp>
#endif
#ifdef SYNOD_HAS_MEMBERSHIP
#include <synod/decorations/membership.hpp>
#endif
#ifdef SYNOD_HAS_WINDOW
#include <synod/decorations/window.hpp>
#endif

namespace synod::testing {
namespace contract_test {

std::vector<std::unique_ptr<Component>> built_components() {
  std::vector<std::unique_ptr<Component>> components;
#ifdef SYNOD_HAS_LEASES
  components.push_back(std::make_unique<Leases>());
#endif
#ifdef SYNOD_HAS_MEMBERSHIP
  components.push_back(std::make_unique<Membership>());
#endif
#ifdef SYNOD_HAS_WINDOW
  components.push_back(std::make_unique<Window>());
#endif
  return components;
}

std::vector<DecorationFactory> built_decorations() {
  const std::map<std::string_view, std::vector<std::string>> commands = {
      {"leases", {"lease take door 5s", "lease release door"}},
      {"membership", {"member add 4=there:1", "member remove 3"}},
      {"window", {"window 8", "window 2..16"}}};
  std::vector<DecorationFactory> factories;
  const DecorationList all = choose_decorations({.with = "all"}).value();
  for (const auto& decoration : all) {
    const std::string name(decoration->name());
    factories.push_back(
        {[name] { return std::move(choose_decorations({name, "all"}).value().at(0)); },
         [] { return std::make_unique<simulation::ListState>(1, built_components); },
         commands.contains(name) ? commands.at(name) : std::vector<std::string>()});
  }
  return factories;
}

struct Plain : Decoration {
  std::string_view name() const override { return "plain"; }
};

template <class D>
DecorationFactory factory_of() {
  return {[] { return std::make_unique<D>(); }};
}
template <class D>
DecorationFindings findings_of() {
  return examine_decoration(factory_of<D>());
}

std::vector<DecorationFactory> good_decorations() {
  std::vector<DecorationFactory> factories = built_decorations();
  factories.push_back(factory_of<Plain>());
  return factories;
}

INSTANTIATE_TEST_SUITE_P(Built, DecorationContract, ::testing::ValuesIn(good_decorations()),
                         [](const auto& each) { return std::string(each.param.make()->name()); });

int made = 0;  // Stands for a clock, an address or a random device.

TEST(DecorationContractRefuses, ANameThatIsEmptyOrVaries) {
  struct Nameless : Decoration {
    std::string_view name() const override { return {}; }
  };
  struct Numbered : Decoration {
    std::string_view name() const override { return number; }
    std::string number = std::to_string(++made);
  };
  EXPECT_NE(findings_of<Nameless>().name, "");
  EXPECT_NE(findings_of<Numbered>().name, "");
}

TEST(DecorationContractRefuses, AnExceptionAtAStrangeNote) {
  struct Bad : Plain {
    void on_message(DecorationContext&, NodeId, std::span<const std::byte> bytes) override {
      if (bytes.empty()) throw std::runtime_error("too short");
    }
  };
  EXPECT_EQ(findings_of<Bad>().exceptions, "an exception leaves the decoration in on_message()");
}

TEST(DecorationContractRefuses, ADeadlineThatStaysOnceTheNodeLeads) {
  struct Bad : Plain {
    void on_event(DecorationContext& context, const Event& event) override {
      if (std::holds_alternative<MandateWon>(event))
        due = context.now().after(std::chrono::seconds(5));
    }
    Timestamp deadline() const override { return due; }
    Timestamp due = Timestamp::max();
  };
  EXPECT_NE(findings_of<Bad>().deadlines, "");
}

template <AppendVerdict kVerdict>
struct Resuming : Plain {
  AppendVerdict on_append(DecorationContext& context, const AppendRequest& request) override {
    context.resume(request.entry.id);
    return kVerdict;
  }
};

TEST(DecorationContractRefuses, ResumingAnAppendThatItLetPass) {
  EXPECT_EQ(findings_of<Resuming<AppendVerdict::kHeld>>().appends, "");
  EXPECT_NE(findings_of<Resuming<AppendVerdict::kProceed>>().appends, "");
}

template <bool kAnswers, ReadVerdict kVerdict>
struct Reading : Plain {
  ReadVerdict on_read(DecorationContext&, ReadRequest& request) override {
    if (kAnswers) request.done(absl::OkStatus());
    return kVerdict;
  }
};

TEST(DecorationContractRefuses, AReadThatEndsNeverOrTwice) {
  EXPECT_EQ((findings_of<Reading<true, ReadVerdict::kTaken>>().reads), "");
  EXPECT_EQ((findings_of<Reading<false, ReadVerdict::kTaken>>().reads), "a read ends 0 times");
  EXPECT_EQ((findings_of<Reading<true, ReadVerdict::kProceed>>().reads), "a read ends 2 times");
}

struct Obeying : Plain {
  std::vector<std::string_view> commands() const override { return {"do IT"}; }
  void on_command(Command command) override {
    for (int i = 0; i < answers; ++i) command.done("done");
  }
  int answers = 1;
};

TEST(DecorationContractRefuses, ACommandWithoutExactlyOneAnswer) {
  struct DeafBeforeTheStart : Obeying {
    DeafBeforeTheStart() { answers = 0; }
    void on_start(DecorationContext&) override { answers = 1; }
  };
  struct TwiceAfterTheEnd : Obeying {
    void on_shut_down(DecorationContext&) override { answers = 2; }
  };
  struct WithoutAVerb : Obeying {
    std::vector<std::string_view> commands() const override { return {""}; }
  };
  EXPECT_EQ(findings_of<Obeying>().commands, "");
  EXPECT_THAT(findings_of<DeafBeforeTheStart>().commands, ::testing::EndsWith("gets 0 answers"));
  EXPECT_THAT(findings_of<TwiceAfterTheEnd>().commands, ::testing::EndsWith("gets 2 answers"));
  EXPECT_NE(findings_of<WithoutAVerb>().commands, "");
}

TEST(DecorationContractRefuses, ADestructorThatUsesTheContext) {
  struct Bad : Plain {
    ~Bad() override {
      if (node != nullptr) (void)node->now();
    }
    void on_start(DecorationContext& context) override { node = &context; }
    DecorationContext* node = nullptr;
  };
  EXPECT_NE(findings_of<Bad>().destructor, "");
}

TEST(DecorationContractRefuses, ChanceThatDoesNotComeFromTheContext) {
  struct Good : Plain {
    void on_start(DecorationContext& context) override {
      context.warn(std::to_string(draw_id(context)));
    }
  };
  struct Bad : Plain {
    void on_start(DecorationContext& context) override { context.warn(std::to_string(++made)); }
  };
  EXPECT_EQ(findings_of<Good>().determinism, "");
  EXPECT_NE(findings_of<Bad>().determinism, "");
}

// Passes on everything but one thing.
enum class Dropped { kNothing, kAbstention, kReason, kCommit };
template <Dropped kDropped>
struct Wrapping : Plain {
  struct Outer : Voter {
    CandidateVote vote_on_candidate(const Candidacy& candidacy) override {
      return kDropped == Dropped::kAbstention ? CandidateVote{}
                                              : inner->vote_on_candidate(candidacy);
    }
    ProposalVote vote_on_proposal(const Proposal& proposal) override {
      const ProposalVote vote = inner->vote_on_proposal(proposal);
      return kDropped == Dropped::kReason ? ProposalVote{vote.yea} : vote;
    }
    void observe_commit(const Proposal& committed) override {
      if (kDropped != Dropped::kCommit) inner->observe_commit(committed);
    }
    std::unique_ptr<Voter> inner;
  };
  std::unique_ptr<Voter> wrap_voter(std::unique_ptr<Voter> voter) override {
    auto outer = std::make_unique<Outer>();
    outer->inner = std::move(voter);
    return outer;
  }
};

TEST(DecorationContractRefuses, AVoterThatHidesTheInnerOne) {
  struct Null : Plain {
    std::unique_ptr<Voter> wrap_voter(std::unique_ptr<Voter>) override { return nullptr; }
  };
  EXPECT_NE(findings_of<Null>().voter, "");
  EXPECT_EQ(findings_of<Wrapping<Dropped::kNothing>>().voter, "");
  EXPECT_NE(findings_of<Wrapping<Dropped::kAbstention>>().voter, "");
  EXPECT_NE(findings_of<Wrapping<Dropped::kReason>>().voter, "");
  EXPECT_NE(findings_of<Wrapping<Dropped::kCommit>>().voter, "");
}

}  // namespace contract_test
}  // namespace synod::testing
