// A cluster with its own communicator, wrapper, storage, voter, retry policy, decoration and
// component.
#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include <asio/post.hpp>
#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <synod/communicator_wrapper.hpp>
#include <synod/component_access.hpp>
#include <synod/fault_injector.hpp>
#include <synod/node.hpp>
#include <synod/node_link.hpp>
#include <synod/status.hpp>
#include <synod/storage.hpp>
#include <synod/tracer.hpp>
#include <synod/typed_voter.hpp>
#include <synod/wire.hpp>

#include "expect.hpp"

using asio::use_future;
using synod::NodeId;

// Passes encoded frames between nodes that share one thread.
class Wire final : public synod::Communicator {
 public:
  explicit Wire(const synod::HostContext& host) : strand_(host.strand), limits_(host.limits) {}
  void start(const synod::LocalIdentity& self, synod::Receiver& receiver) override {
    self_ = self;
    receiver_ = &receiver;
    ends[self.id] = this;
  }
  void belong(synod::ClusterId cluster) override { self_.cluster = cluster; }
  void reach(const std::vector<synod::Member>&) override {}
  [[nodiscard]] std::string address_refusal(const std::string& text) const override {
    return text.empty() ? "it is empty" : "";
  }
  void send(std::span<const synod::Outgoing> turn) override {
    for (const synod::Outgoing& outgoing : turn) {
      synod::Bytes frame;
      synod::encode_frame({self_.cluster, self_.id, self_.incarnation}, outgoing.message, frame);
      for (const NodeId to : outgoing.to) deliver(to, frame);
    }
  }
  void stop() override { ends.erase(self_.id); }

 private:
  static void deliver(NodeId to, const synod::Bytes& frame) {
    if (!ends.contains(to)) return;
    asio::post(ends[to]->strand_, [to, frame] {
      if (ends.contains(to)) ends[to]->take(frame);
    });
  }
  void take(const synod::Bytes& frame) {
    std::size_t size = 0;
    SYNOD_EXPECT(synod::peek_frame(frame, limits_, size) == synod::FrameStatus::kReady &&
                 size == frame.size());
    auto [envelope, message] = SYNOD_MUST(synod::decode_frame(nullptr, frame, limits_));
    synod::Received received = {envelope.from, envelope.incarnation, std::move(message),
                                envelope.cluster, true};
    receiver_->receive({&received, 1});
  }
  static inline std::map<NodeId, Wire*> ends;
  synod::Strand strand_;
  synod::Limits limits_;
  synod::LocalIdentity self_;
  synod::Receiver* receiver_ = nullptr;
};

std::atomic<int> sent, traced, yeas, commits, notes, offers;

struct Counting final : synod::CommunicatorWrapper {
  using CommunicatorWrapper::CommunicatorWrapper;
  void send(std::span<const synod::Outgoing> turn) override {
    sent += static_cast<int>(turn.size());
    CommunicatorWrapper::send(turn);
  }
};

// Keeps encoded records. It survives the node, and never removes any.
class Tape final : public synod::Storage {
 public:
  struct Content {
    synod::Bytes records;
    synod::MemorySnapshots snapshots;
  };
  Tape(synod::Runtime& runtime, Content& content) : runtime_(runtime), content_(content) {}
  void load(synod::LoadDone done) override {
    synod::Loaded loaded;
    for (synod::ByteReader in(content_.records); in.left() > 0;)
      loaded.records.push_back(synod::decode_record(in).value());
    loaded.memory =
        loaded.records.empty() ? synod::MemoryKind::kAbsent : synod::MemoryKind::kIntact;
    loaded.snapshot = content_.snapshots.saved();
    runtime_.post([done = std::move(done), loaded = std::move(loaded)]() mutable {
      done(std::move(loaded));
    });
  }
  synod::WriteStart write(const synod::WriteBatch& batch, synod::WriteDone done) override {
    synod::ByteWriter out(content_.records);
    for (const synod::Record& record : batch.records) synod::encode_record(record, out);
    runtime_.post([done = std::move(done)]() mutable { done(absl::OkStatus()); });
    return synod::WriteStart::kPending;
  }
  void save(const synod::SnapshotPart& part, synod::WriteDone done) override {
    content_.snapshots.save(part);
    runtime_.post([done = std::move(done)]() mutable { done(absl::OkStatus()); });
  }
  void read(const synod::SnapshotRange& range, synod::SnapshotReadDone done) override {
    runtime_.post([done = std::move(done), bytes = content_.snapshots.read(range)]() mutable {
      bytes.has_value() ? done(*bytes) : done(absl::NotFoundError("the snapshot is gone"));
    });
  }
  void hold(const std::set<synod::RoundNum>& rounds) override { content_.snapshots.hold(rounds); }
  [[nodiscard]] std::uint64_t size() const override { return content_.records.size(); }
  std::optional<std::uint64_t> space_left() override { return std::nullopt; }

 private:
  synod::Runtime& runtime_;
  Content& content_;
};

struct Negative {
  std::int64_t value = 0;
  void serialize(auto& archive) { archive(value); }
};
struct Picky final : synod::TypedVoter<std::uint32_t, Negative> {
  CandidateAnswer consider_candidate(const synod::Candidacy&) override {
    return CandidateAnswer::yes(42);
  }
  ProposalAnswer consider_proposal(const synod::Proposal& proposal) override {
    std::int64_t value = 0;
    if (proposal.entry.kind == synod::EntryKind::kState)
      (void)synod::decode_value(proposal.entry.payload.bytes(), value);
    return value < 0 ? ProposalAnswer::no({value}) : ProposalAnswer::yes(42);
  }
  void observe_commit(const synod::Proposal&) override { ++commits; }
};
struct Easy final : synod::Voter {
  synod::CandidateVote vote_on_candidate(const synod::Candidacy&) override { return {.yea = true}; }
  synod::ProposalVote vote_on_proposal(const synod::Proposal&) override { return {.yea = true}; }
};
struct Patient final : synod::RetryPolicy {
  synod::Duration pause(const synod::AppendError&, std::uint32_t, synod::Prng& prng) override {
    return prng.between(1ms, 9ms);
  }
};

struct Note {
  std::uint64_t value = 0;
  static auto fields(auto& m) { return std::tie(m.value); }
};
struct Flag final : synod::Component {
  static constexpr synod::ComponentTag kTag = 300;
  static constexpr std::string_view kName = "Flag";
  [[nodiscard]] synod::ComponentTag tag() const override { return kTag; }
  bool apply(synod::RoundNum, const synod::Payload& payload) override { return load(payload); }
  [[nodiscard]] synod::Payload save() const override {
    return note.value == 0 ? synod::Payload() : synod::to_payload(note);
  }
  bool load(const synod::Payload& saved) override { return synod::from_bytes(saved.bytes(), note); }
  Note note;
};

class Flagger final : public synod::Decoration {
 public:
  static constexpr std::string_view kName = "flagger";
  struct Options {
    synod::Duration pause = 1s;
  };
  explicit Flagger(Options options) : options_(options) {}
  void raise(std::uint64_t value, absl::AnyInvocable<void(absl::Status)> done) {
    synod::read_component<Flag>(context_, [this, value, done = std::move(done)](
                                              const absl::StatusOr<const Flag*>& flag) mutable {
      if (!flag.ok()) return done(flag.status());
      synod::AppendRequest request = synod::append_to<Flag>(Note{value});
      request.done =
          [done = std::move(done)](const absl::StatusOr<synod::AppendReceipt>& end) mutable {
            done(end.status());
          };
      context_->append(std::move(request));
    });
  }
  [[nodiscard]] std::string_view name() const override { return kName; }
  void on_start(synod::DecorationContext& context) override {
    context_ = &context, due_ = context.now();
  }
  void on_shut_down(synod::DecorationContext&) override { context_ = nullptr; }
  [[nodiscard]] synod::Timestamp deadline() const override { return due_; }
  void on_deadline(synod::DecorationContext& context) override {
    if (held_.has_value()) context.resume(*std::exchange(held_, std::nullopt));
    std::vector<NodeId> others;
    for (const synod::PeerStatus& peer : context.peers()) others.push_back(peer.id);
    context.send(others, synod::to_payload(Note{7}).bytes());
    due_ = context.now().after(options_.pause);
  }
  void on_message(synod::DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override {
    Note note;
    SYNOD_EXPECT(synod::from_bytes(bytes, note) && note.value == 7 && from != context.replica().id);
    ++notes;
  }
  void on_event(synod::DecorationContext&, const synod::Event& event) override {
    if (const auto* vote = std::get_if<synod::VoteReceived>(&event))
      yeas += Picky::yea(*vote) == 42u;
  }
  synod::AppendVerdict on_append(synod::DecorationContext& context,
                                 const synod::AppendRequest& request) override {
    if (request.entry.kind != synod::EntryKind::kState || offers++ > 0)
      return synod::AppendVerdict::kProceed;
    held_ = request.entry.id;
    due_ = context.now();
    return synod::AppendVerdict::kHeld;
  }
  synod::ReadVerdict on_read(synod::DecorationContext&, synod::ReadRequest&) override {
    return synod::ReadVerdict::kProceed;
  }
  std::unique_ptr<synod::Voter> wrap_voter(std::unique_ptr<synod::Voter> voter) override {
    return voter;
  }

 private:
  Options options_;
  synod::DecorationContext* context_ = nullptr;
  std::optional<synod::EntryId> held_;
  synod::Timestamp due_ = synod::Timestamp::max();
};

struct Sum {
  using Entry = std::int64_t;
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext&, Entry more) { return value += more; }
  auto components() { return std::tie(flag); }
  void serialize(auto& archive) { archive(value); }
  std::int64_t value = 0;
  Flag flag;
};

synod::Node<Sum> start(asio::thread_pool& pool, int id, Tape::Content& content) {
  synod::NodeOptions options{.id = NodeId(id), .cluster = "own", .founding_delay = 0s};
  for (int each = 1; each <= 3; ++each)
    options.members.push_back({.id = NodeId(each), .address = std::to_string(each)});
  options.tuning.append_timeout = 30s;
  options.voter =
      id == 3 ? std::unique_ptr<synod::Voter>(std::make_unique<Easy>()) : std::make_unique<Picky>();
  synod::CommunicatorFactory wire =
      [](const synod::HostContext& host) -> absl::StatusOr<std::unique_ptr<synod::Communicator>> {
    return std::make_unique<Counting>(std::make_unique<Wire>(host));
  };
  wire = synod::with_faults(
      std::move(wire),
      {.loss = 0.02, .duplication = 0.05, .reordering = 0.05, .delay_max = 1ms, .seed = 5});
  wire = synod::with_tracer(std::move(wire), [](const synod::Traffic& traffic) {
    traced += traffic.is_sent && !describe(traffic).empty();
  });
  synod::Node<Sum> node(pool, std::move(options), std::move(wire),
                        [&content](const synod::HostContext& host)
                            -> absl::StatusOr<std::unique_ptr<synod::Storage>> {
                          return std::make_unique<Tape>(host.runtime, content);
                        });
  node.decorate<Flagger>({.pause = 50ms});
  SYNOD_MUST(node.async_start(use_future).get());
  return node;
}

int main() {
  const Scratch scratch;
  Tape::Content tapes[3];
  asio::thread_pool pool(1);
  for (std::int64_t life = 1; life <= 2; ++life) {
    std::vector<synod::Node<Sum>> nodes;
    for (int id = 1; id <= 3; ++id) nodes.push_back(start(pool, id, tapes[id - 1]));
    synod::AppendOptions patient;
    patient.retry = std::make_shared<Patient>();
    SYNOD_EXPECT(SYNOD_MUST(nodes[0].async_append(std::int64_t{10}, patient, use_future).get()) ==
                 10 * life);

    const auto error =
        synod::append_error(nodes[0].async_append(std::int64_t{-3}, use_future).get().status());
    SYNOD_EXPECT(error && error->kind == synod::AppendErrorKind::kUnacceptable &&
                 error->fate == synod::Fate::kDidNotHappen);
    SYNOD_EXPECT(Picky::abstentions(*error).empty() && Picky::nays(*error).size() == 1 &&
                 Picky::nays(*error)[0].second.value == -3);

    const auto raise = [life](const std::shared_ptr<synod::NodeLink>& link, auto done) {
      link->call(&Flagger::raise, std::move(done), static_cast<std::uint64_t>(life));
    };
    const auto flag = [](const Sum& sum) { return static_cast<std::int64_t>(sum.flag.note.value); };
    SYNOD_EXPECT(SYNOD_MUST(nodes[2].async_read(flag, use_future).get()) == life - 1);
    SYNOD_MUST(nodes[0].async_call<absl::Status>(raise, use_future).get());
    SYNOD_EXPECT(SYNOD_MUST(nodes[2].async_read(flag, use_future).get()) == life);
    SYNOD_MUST(nodes[2].async_take_snapshot(use_future).get());
    SYNOD_SOON(notes > 0);
    for (auto& node : nodes) SYNOD_MUST(node.async_shut_down(use_future).get());
  }
  pool.join();
  SYNOD_EXPECT(sent > 0 && traced > 0 && yeas > 0 && commits > 0 && offers >= 3);
}
