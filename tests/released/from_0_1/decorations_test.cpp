// Decorations as release 0.1 had them.
#include "nodes.hpp"
#include "tally.hpp"

namespace {

using synod::AppendErrorKind;
using synod::AppendRequest;
using synod::AppendVerdict;
using synod::DecorationContext;
using synod::EntryId;
using synod::EntryKind;
using synod::Fate;

Step step_in(const synod::Entry& entry) {
  Step step;
  EXPECT_EQ(synod::decode_value(entry.payload.bytes(), step), "");
  return step;
}

class Witness final : public synod::Voter {
 public:
  explicit Witness(std::vector<EntryId>& proposed) : proposed_(proposed) {}
  synod::ProposalVote contemplate_proposal(const synod::Proposal& proposal) override {
    if (proposal.entry.kind != EntryKind::kState) return {};
    (void)step_in(proposal.entry);
    proposed_.push_back(proposal.entry.id);
    return {};
  }

 private:
  std::vector<EntryId>& proposed_;
};

// Calls `hook` for each step. Every entry that it or its voter sees must be without a label.
class Meddler final : public synod::Decoration {
 public:
  [[nodiscard]] std::string_view name() const override { return "meddler"; }
  void on_start(DecorationContext& given) override { context = &given; }
  AppendVerdict on_append(DecorationContext& given, AppendRequest& request) override {
    if (request.entry.kind != EntryKind::kState) return Decoration::on_append(given, request);
    const Step step = step_in(request.entry);
    EXPECT_TRUE(step.id().is_nil() || step.id() == request.entry.id);
    return hook ? hook(request) : AppendVerdict::kProceed;
  }
  void on_event(DecorationContext& /*context*/, const synod::Event& event) override {
    const auto* const applied = std::get_if<synod::Applied>(&event);
    if (applied == nullptr) return;
    const synod::Entry& entry = applied->placed.entry;
    if (entry.kind == EntryKind::kState) (void)step_in(entry);
    EXPECT_TRUE(entry.kind != EntryKind::kComponent || entry.tag == Marks::kTag);
  }
  std::unique_ptr<synod::Voter> wrap_voter(std::unique_ptr<synod::Voter> /*voter*/) override {
    return std::make_unique<Witness>(proposed);
  }

  DecorationContext* context = nullptr;
  std::function<AppendVerdict(AppendRequest&)> hook;
  std::vector<EntryId> proposed;
};

// A decoration of a later release, which the node asks first. It answers one step with `verdict`.
class Gate final : public synod::Decoration {
 public:
  [[nodiscard]] std::string_view name() const override { return "gate"; }
  void on_start(DecorationContext& given) override { context = &given; }
  AppendVerdict on_append(DecorationContext& /*context*/, const AppendRequest& request) override {
    if (request.entry.kind != EntryKind::kState || verdict == AppendVerdict::kProceed) {
      return AppendVerdict::kProceed;
    }
    stopped = request.entry.id;
    return std::exchange(verdict, AppendVerdict::kProceed);
  }

  DecorationContext* context = nullptr;
  AppendVerdict verdict = AppendVerdict::kProceed;
  EntryId stopped;
};

class OldDecoration : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kRemembered = 20;
  using Result = absl::StatusOr<std::int64_t>;
  using Receipt = absl::StatusOr<synod::AppendReceipt>;

  OldDecoration() {
    nodes.adjust = [](synod::NodeOptions& options) { options.remembered_rounds = kRemembered; };
    nodes.prepare = [this](synod::Node<Marked>& node) {
      meddler = &node.decorate<Meddler>();
      gate = &node.decorate<Gate>();
    };
    nodes.start_all();
  }
  absl::Status append_its_own(const synod::Entry& entry, bool is_fresh) {
    return nodes
        .wait<Receipt>([&](auto done) {
          meddler->context->append({.entry = entry, .done = done, .id_minted_here = is_fresh});
        })
        .status();
  }
  // The gate stops the append, whose result comes later.
  void begin_stopped(const Step& step, AppendVerdict verdict) {
    gate->verdict = verdict;
    nodes.at(1).async_append(step, [this](const Result& result) { late = result; });
    nodes.run_until([&] { return !gate->stopped.is_nil(); });
  }
  Result resume() {
    gate->context->resume(std::exchange(gate->stopped, {}));
    nodes.run_until([&] { return late.has_value(); });
    return *std::exchange(late, std::nullopt);
  }
  void pass(std::uint64_t rounds) {
    for (std::uint64_t i = 0; i < rounds; ++i) ASSERT_TRUE(nodes.append(1, {{}, 0}).ok());
  }
  static AppendVerdict refuse(AppendRequest& request) {
    std::exchange(request.done, nullptr)(
        synod::to_status({.kind = AppendErrorKind::kDecoration, .fate = Fate::kDidNotHappen}));
    return AppendVerdict::kTaken;
  }
  // Both a step with an id and one without count as `effect`, and a repeat has none.
  void expect_each_once(std::int64_t effect) {
    const std::int64_t before = nodes.read(1).sum;
    const Step step{{1, ++ids}, 1};
    EXPECT_EQ(nodes.append(1, step).value(), before + effect);
    EXPECT_EQ(nodes.append(1, step, of_a_client()).value(), before + effect);
    EXPECT_EQ(nodes.append(1, {{}, 1}).value(), before + 2 * effect);
    EXPECT_EQ(nodes.read(1).sum, before + 2 * effect);
  }

  Nodes<Marked> nodes{1, fresh_folder()};
  Meddler* meddler = nullptr;
  Gate* gate = nullptr;
  std::optional<Result> late;
  std::uint64_t ids = 0;
};

TEST_F(OldDecoration, MayForwardAnEntryThatHasNoIdOfItsOwn) {
  synod::Entry copy;
  meddler->hook = [&](AppendRequest& request) {
    copy = request.entry;
    copy.id = {request.entry.id.high, request.entry.id.low};  // As another node would read it.
    return AppendVerdict::kProceed;
  };
  ASSERT_EQ(nodes.append(1, {{}, 1}).value(), 1);
  meddler->hook = nullptr;
  (void)append_its_own(copy, false);
  EXPECT_EQ(nodes.read(1).sum, 1);
}

TEST_F(OldDecoration, MayWatchAnAppendAndItsVoterSeesTheId) {
  int watched = 0;
  meddler->hook = [&](AppendRequest& request) {
    request.done = [&watched, done = std::move(request.done)](auto receipt) mutable {
      ++watched;
      done(std::move(receipt));
    };
    return AppendVerdict::kProceed;
  };
  expect_each_once(1);
  EXPECT_EQ(watched, 3);
  EXPECT_EQ(meddler->proposed.at(0), (EntryId{1, 1}));
}

TEST_F(OldDecoration, MayChangeAnAppendOrTakeItAndAppendItAgainOrBoth) {
  bool changes = false;
  bool takes = false;
  bool is_fresh = false;
  meddler->hook = [&](AppendRequest& request) {
    if (changes) request.entry.payload = payload_of({{}, 6});
    if (!takes) return AppendVerdict::kProceed;
    request.id_minted_here = is_fresh;
    meddler->context->append(std::move(request));
    return AppendVerdict::kTaken;
  };
  for (const auto& way : {std::pair(true, false), {false, true}, {true, true}}) {
    std::tie(changes, takes) = way;
    for (const bool each : {true, false}) {
      is_fresh = each;
      expect_each_once(changes ? 6 : 1);
    }
  }
}

TEST_F(OldDecoration, MayGiveAnAppendAnId) {
  meddler->hook = [](AppendRequest& request) {
    request.entry.id = {4, 4};
    return AppendVerdict::kProceed;
  };
  EXPECT_EQ(nodes.append(1, {{}, 1}).value(), 1);
  EXPECT_EQ(failure_of(nodes.append(1, {{}, 1})).second, Fate::kHappened);
  EXPECT_EQ(nodes.read(1).sum, 1);
}

TEST_F(OldDecoration, MayRefuseAnAppendButCannotSpeakForAnEarlierAttempt) {
  meddler->hook = refuse;
  for (const Step& step : {Step{{}, 1}, Step{{1, 1}, 1}}) {
    EXPECT_EQ(failure_of(nodes.append(1, step)),
              std::pair(AppendErrorKind::kDecoration, Fate::kDidNotHappen));
    begin_stopped(step, AppendVerdict::kTaken);
    EXPECT_EQ(failure_of(resume()), std::pair(AppendErrorKind::kDecoration, Fate::kUnknown));
  }
}

TEST_F(OldDecoration, KeepsTheIdsOfItsOwnEntriesForTheRoundsOfTheNodesOption) {
  synod::Prng& prng = meddler->context->prng();
  // An unlabelled payload for a component may end like a label.
  const synod::Payload mark = synod::compat::with_label({}, {{1, 1}});
  synod::Entry entries[] = {
      {.id = {9, 9}, .kind = EntryKind::kState, .payload = payload_of({{}, 1})},
      {.id = prng.entry_id(), .kind = EntryKind::kState, .payload = payload_of({{}, 10})},
      {.id = {9, 10}, .kind = EntryKind::kComponent, .tag = Marks::kTag, .payload = mark},
      {.id = prng.entry_id(), .kind = EntryKind::kComponent, .tag = Marks::kTag, .payload = mark}};
  for (std::uint64_t times = 1; times <= 2; ++times) {
    for (const synod::Entry& entry : entries) {
      for (const bool is_fresh : {true, false})
        EXPECT_EQ(append_its_own(entry, is_fresh), absl::OkStatus());
    }
    EXPECT_EQ(nodes.read(1).sum, 11 * times);
    EXPECT_EQ(nodes.read(1).marks.count, 2 * mark.size() * times);
    pass(kRemembered);
  }
  entries[2].id = {};
  EXPECT_EQ(append_its_own(entries[2], true), absl::OkStatus());
  EXPECT_EQ(nodes.read(1).marks.count, 5 * mark.size());
}

TEST_F(OldDecoration, AFirstAppendThatARepeatHasOvertakenHasNoEffectHoweverLate) {
  std::int64_t sum = 0;
  for (const std::uint64_t delay : {std::uint64_t{0}, kRemembered - 5, 2 * kRemembered}) {
    const Step step{{1, delay}, 5};
    begin_stopped(step, AppendVerdict::kHeld);
    EXPECT_EQ(nodes.append(1, step, of_a_client()).value(), sum += 5);
    pass(delay);
    EXPECT_EQ(resume().value(), sum) << "after " << delay << " rounds";
    EXPECT_EQ(nodes.read(1).sum, sum);
  }
}

TEST_F(OldDecoration, ALateAppendExpiresAndSaysWhatIsKnownOfItsId) {
  for (const auto& [delay, fate] :
       {std::pair(kRemembered - 5, Fate::kDidNotHappen), {2 * kRemembered, Fate::kUnknown}}) {
    begin_stopped({{1, delay}, 5}, AppendVerdict::kHeld);
    pass(delay);
    EXPECT_EQ(failure_of(resume()).second, fate);
  }
  EXPECT_EQ(nodes.read(1).sum, 0);
}

}  // namespace
