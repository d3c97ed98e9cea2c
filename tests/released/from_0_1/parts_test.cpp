// Storages, file systems, voters, communicators and options, as release 0.1 had them.
#include <set>

#include <synod/posix_file_system.hpp>
#include <synod/testing/storage_contract.hpp>

#include "nodes.hpp"
#include "tally.hpp"

namespace {

// Like a storage of 0.1, it drops all that a checkpoint replaces at once.
class EagerStorage final : public synod::Storage {
 public:
  struct Content {
    std::vector<synod::Record> records;
    std::map<synod::RoundNum, synod::SnapshotPtr> snapshots;
    int checkpoints = 0;
  };
  using Post = std::function<void(absl::AnyInvocable<void()>)>;
  EagerStorage(Post post, Content& content) : post_(std::move(post)), content_(content) {}

  void load(synod::LoadDone done) override {
    synod::Loaded loaded;
    if (!content_.records.empty()) loaded.memory = synod::MemoryKind::kIntact;
    loaded.records = content_.records;
    if (!content_.snapshots.empty()) loaded.snapshot = content_.snapshots.rbegin()->second;
    post_([done = std::move(done), loaded]() mutable { done(loaded); });
  }
  synod::WriteStart write(const synod::WriteBatch& batch, synod::WriteDone /*done*/) override {
    if (batch.checkpoint) {
      std::erase_if(content_.snapshots,
                    [&](const auto& each) { return each.first != batch.checkpoint_round; });
      EXPECT_EQ(content_.snapshots.size(), 1) << "a checkpoint before its snapshot";
      content_.records.clear();
      ++content_.checkpoints;
    }
    content_.records.insert(content_.records.end(), batch.records.begin(), batch.records.end());
    return synod::WriteStart::kWritten;
  }
  void save(synod::SnapshotPtr snapshot, synod::WriteDone done) override {
    post_([&content = content_, snapshot, done = std::move(done)]() mutable {
      content.snapshots[snapshot->round] = snapshot;
      done(absl::OkStatus());
    });
  }
  [[nodiscard]] std::uint64_t size() const override { return 0; }

 private:
  Post post_;
  Content& content_;
};

class EagerUnderTest final : public synod::testing::StorageUnderTest {
 public:
  EagerUnderTest() { reopen(); }
  synod::Storage& storage() override { return *storage_; }
  void run_until(absl::FunctionRef<bool()> /*done*/) override {
    while (!posted_.empty()) {
      for (auto& work : std::exchange(posted_, {})) work();
    }
  }
  void reopen() override {
    storage_.emplace([this](auto work) { posted_.push_back(std::move(work)); }, content_);
  }

 private:
  EagerStorage::Content content_;
  std::optional<EagerStorage> storage_;
  std::vector<absl::AnyInvocable<void()>> posted_;
};

using synod::testing::StorageContract;
INSTANTIATE_TEST_SUITE_P(Old, StorageContract,
                         ::testing::Values(synod::testing::StorageFactory{
                             "eager", true, [] { return std::make_unique<EagerUnderTest>(); }}));

void expect_to_survive_restarts(Nodes<Tally>& nodes) {
  nodes.adjust = [](synod::NodeOptions& options) { options.limits.snapshot_part_bytes = 64; };
  std::int64_t sum = 0;
  for (int life = 0; life < 3; ++life) {
    nodes.start_all();
    EXPECT_EQ(nodes.append(1, {{}, 1}).value(), ++sum);
    nodes.at(1).async_take_snapshot([](const absl::StatusOr<synod::SnapshotPtr>& /*taken*/) {});
    for (int i = 0; i < 20; ++i) EXPECT_EQ(nodes.append(1, {{}, 1}).value(), ++sum);
    nodes.take_snapshot(1);
    EXPECT_EQ(nodes.append(1, {{}, 1}).value(), ++sum);
    nodes.stop_all();
  }
}

TEST(Storage, GetsEachCheckpointAfterItsSnapshot) {
  EagerStorage::Content content;
  Nodes<Tally> nodes(1, fresh_folder());
  const auto make = [&content](const synod::HostContext& host) {
    return std::make_unique<EagerStorage>(
        [&runtime = host.runtime](auto work) { runtime.post(std::move(work)); }, content);
  };
  nodes.storage = [make](const std::string& /*path*/) { return make; };
  expect_to_survive_restarts(nodes);
  EXPECT_GE(content.checkpoints, 3);
  EXPECT_LT(content.records.size(), 20);
}

// Reads only whole files, and lets none grow.
class PlainFiles final : public synod::FileSystem {
 public:
  PlainFiles(const std::string& path, synod::Runtime& runtime) : inner_(path, runtime) {}
  void lock(Done done) override { inner_.lock(std::move(done)); }
  void list(ListDone done) override { inner_.list(std::move(done)); }
  void read(const std::string& name, ReadDone done) override { inner_.read(name, std::move(done)); }
  void create(const std::string& name, std::uint64_t size, Done done) override {
    sizes_[name] = size;
    inner_.create(name, size, std::move(done));
  }
  void write(const std::string& name, std::uint64_t offset, std::span<const std::byte> bytes,
             bool sync, Done done) override {
    if (sizes_.contains(name)) EXPECT_LE(offset + bytes.size(), sizes_[name]) << name;
    inner_.write(name, offset, bytes, sync, std::move(done));
  }
  void rename(const std::string& from, const std::string& to, Done done) override {
    inner_.rename(from, to, std::move(done));
  }
  void remove(const std::string& name, Done done) override { inner_.remove(name, std::move(done)); }
  void identify(const std::string& name, IdentifyDone done) override {
    inner_.identify(name, std::move(done));
  }

 private:
  synod::PosixFileSystem inner_;
  std::map<std::string, std::uint64_t> sizes_;
};

class AroundAJournal final : public synod::Storage {
 public:
  AroundAJournal(const std::string& path, const synod::HostContext& host)
      : files_(path, host.runtime),
        journal_(files_, {.cluster = host.cluster, .node = host.id, .segment_bytes = 65'536}) {}
  void load(synod::LoadDone done) override { journal_.load(std::move(done)); }
  synod::WriteStart write(const synod::WriteBatch& batch, synod::WriteDone done) override {
    return journal_.write(batch, std::move(done));
  }
  void save(synod::SnapshotPtr snapshot, synod::WriteDone done) override {
    journal_.save(std::move(snapshot), std::move(done));
  }
  [[nodiscard]] std::uint64_t size() const override { return journal_.size(); }

 private:
  PlainFiles files_;
  synod::Journal journal_;
};

TEST(Storage, MayPassItsCallsToAJournalOnAFileSystemOfItsOwn) {
  Nodes<Tally> nodes(1, fresh_folder());
  nodes.storage = [](const std::string& path) {
    return [path](const synod::HostContext& host) {
      return std::make_unique<AroundAJournal>(path, host);
    };
  };
  expect_to_survive_restarts(nodes);
}

class NoThirteen final : public synod::Voter {
 public:
  synod::ProposalVote contemplate_proposal(const synod::Proposal& proposal) override {
    if (proposal.entry.kind != synod::EntryKind::kState)
      return Voter::contemplate_proposal(proposal);
    Step step;
    EXPECT_EQ(synod::decode_value(proposal.entry.payload.bytes(), step), "");
    EXPECT_EQ(proposal.entry.id, step.id());
    return {.yea = step.by != 13};
  }
};

TEST(Voter, IsAskedByItsOldNamesAndSeesTheEntryAsItWasAppended) {
  Nodes<Tally> nodes(1, fresh_folder());
  nodes.adjust = [](synod::NodeOptions& options) {
    options.voter = std::make_unique<NoThirteen>();
  };
  nodes.start_all();
  EXPECT_EQ(nodes.append(1, {{1, 1}, 12}).value(), 12);
  EXPECT_EQ(synod::append_error(nodes.append(1, {{1, 2}, 13}).status()).value().kind,
            synod::AppendErrorKind::kUnacceptable);
}

TEST(Voter, OfALaterReleaseAnswersToTheOldNames) {
  struct Never final : synod::Voter {
    synod::CandidateVote vote_on_candidate(const synod::Candidacy& /*who*/) override {
      return {false};
    }
  } never;
  EXPECT_FALSE(never.contemplate_candidate({}).yea);
  EXPECT_TRUE(synod::Voter().contemplate_candidate({}).yea);
}

// Passes on only the calls that release 0.1 had.
class OldWrapper final : public synod::Communicator {
 public:
  explicit OldWrapper(std::unique_ptr<synod::Communicator> inner) : inner_(std::move(inner)) {}
  void start(const synod::LocalIdentity& self, synod::Receiver& receiver) override {
    inner_->start(self, receiver);
  }
  void send(std::span<const synod::Outgoing> turn) override { inner_->send(turn); }
  void reach(const std::vector<synod::Member>& members) override { inner_->reach(members); }
  void stop() override { inner_->stop(); }

 private:
  std::unique_ptr<synod::Communicator> inner_;
};

TEST(Communicator, OfOneNodeMayWrapTheOneThatTheOthersUse) {
  Nodes<Tally> nodes(2, fresh_folder());
  nodes.wrap = [](synod::NodeId id, auto inner) {
    return id == synod::NodeId(2) ? std::make_unique<OldWrapper>(std::move(inner))
                                  : std::move(inner);
  };
  nodes.start_all();
  EXPECT_EQ(nodes.append(1, {{}, 1}).value(), 1);
  EXPECT_EQ(nodes.append(2, {{}, 1}).value(), 2);
}

TEST(PassiveReason, HasAValueForEachCaseOfAnOldSwitch) {
  using enum synod::PassiveReason;
  const std::set reasons = {kNone, kGenesis, kMemoryLost, kOtherGenesis, kNotMember, kStorage};
  EXPECT_EQ(reasons.size(), 6);
}

TEST(Options, OverrideTheirReplacements) {
  Nodes<Tally> nodes(1, fresh_folder());
  nodes.adjust = [](synod::NodeOptions& options) { options.snapshot_every_bytes = 1; };
  nodes.start_all();
  ASSERT_TRUE(nodes.append(1, {{}, 1}).ok());
  nodes.run_until([&] { return nodes.at(1).view().snapshots.saved.has_value(); });

  synod::NodeOptions options = nodes.options(2);
  options.quorum_timeout = synod::Duration::zero();
  synod::Node<Tally> refused(nodes.io, std::move(options), nodes.communicator(), synod::memory());
  EXPECT_EQ(nodes.wait<absl::Status>([&](auto done) { refused.async_start(done); }).message(),
            "Tuning::quorum_timeout must be greater than zero");
}

TEST(Node, BeginsWithTheGivenStateAndGivesTheBytesOfItsSnapshot) {
  Nodes<Tally> nodes(1, fresh_folder());
  nodes.start(1, std::make_unique<synod::Node<Tally>>(nodes.io, nodes.options(1),
                                                      nodes.communicator(), synod::memory(),
                                                      std::make_unique<Tally>(Tally{.sum = 40})));
  EXPECT_EQ(nodes.append(1, {{}, 2}).value(), 42);
  const synod::SavedSnapshot saved = nodes.take_snapshot(1);
  const synod::SnapshotPtr whole = saved;
  EXPECT_EQ(whole->round, nodes.at(1).view().applied);
  EXPECT_EQ(whole->bytes.size(), nodes.at(1).view().snapshots.saved->size);
}

TEST(InProcessNetwork, LosesWhatItsOptionsSay) {
  Nodes<Tally> nodes(2, fresh_folder());
  synod::InProcessNetwork network({.loss = 1});
  for (std::uint64_t id = 1; id <= 2; ++id) {
    nodes.start(id,
                std::make_unique<synod::Node<Tally>>(
                    nodes.io, nodes.options(id),
                    [&](const synod::HostContext& host) { return network.connect(host.strand); },
                    synod::memory()));
  }
  nodes.run_until([&] { return network.lost() >= 3; });
  nodes.stop_all();
  EXPECT_LT(network.delivered(), network.lost());
}

}  // namespace
