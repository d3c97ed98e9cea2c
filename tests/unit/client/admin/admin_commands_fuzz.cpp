// Any line as a command of the admin port. The decorations run their commands on a scripted node.
// The port parses its own commands, but no node runs them: `backup` would write files.
#include <synod/decorations/leases.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/decorations/verification.hpp>
#include <synod/decorations/window.hpp>
#include <synod/detail/check.hpp>
#include <synod/detail/component_set.hpp>
#include <synod/node_link.hpp>
#include <synod/testing/scripted_node.hpp>

#include "client/admin/admin_commands.hpp"
#include "support/allocation_bound.hpp"

namespace {

using namespace synod;

constexpr std::size_t kLineBytesMax = 4096;  // The port refuses longer lines.
// A larger constant covers the work of the command and its answer.
constexpr testing::Allowance kLineAllowance{.constant = 12 * 1024};

// Drops all work.
struct IdleCore final : NodeCore {
  asio::any_io_executor executor() const override { std::abort(); }
  const std::string& cluster_name() const override { std::abort(); }
  bool uses_tls() const override { return false; }
  void add(std::unique_ptr<Decoration>) override {}
  void start(Done<absl::Status>) override {}
  void append(std::unique_ptr<PendingAppends>) override {}
  void run(absl::AnyInvocable<void()>) override {}
  void read(ReadOptions, Done<absl::Status>) override {}
  void open_session(SessionOptions, Done<absl::StatusOr<SessionId>>) override {}
  void end_session(SessionId, Caller, Done<absl::Status>) override {}
  void take_snapshot(Done<absl::StatusOr<SavedSnapshot>>) override {}
  void copy_snapshot(Done<absl::StatusOr<SnapshotPtr>>) override {}
  void back_up(std::string, BackupOptions, BackupDemand, Done<absl::StatusOr<Backup>>) override {}
  void install_snapshot(SnapshotPtr) override {}
  void eject(std::string) override {}
  void transfer_leadership(NodeId, Done<absl::Status>) override {}
  void ask_versions(Done<absl::StatusOr<VersionReport>> done) override { done(VersionReport()); }
  void upgrade(Done<absl::StatusOr<VersionReport>> done) override { done(VersionReport()); }
  void found(bool, Done<absl::StatusOr<ClusterId>> done) override { done(ClusterId()); }
  void waive(Done<absl::Status> done) override { done(absl::OkStatus()); }
  void save_recording(Done<absl::StatusOr<std::string>> done) override { done("file"); }
  void on_event(absl::AnyInvocable<void(const Event&)>) override {}
  void status(Done<NodeStatus>) override {}
  void shut_down(Done<absl::Status>) override {}
  void wait_stopped(Done<absl::Status>) override {}
  void on_client_refused(RefusalReason, std::string) override {}
  void throw_later(std::exception_ptr) override {}
  NodeStatus status_without_digest() const override { std::abort(); }
  ReplicaView view() const override { std::abort(); }

  std::shared_ptr<NodeLink> link;
};

struct Components final : StateMachine {
  ApplyResult apply(RoundNum round, const Entry& entry) override {
    SYNOD_CHECK(!all.apply(round, entry).ejected, "a command must not eject the state");
    return {};
  }
  void skip(RoundNum, const Entry&, SkipReason) override {}
  std::shared_ptr<const Cluster> cluster() const override { return all.cluster(); }
  std::uint64_t concurrency() const override { return 1; }
  const Component* component(ComponentTag tag) const override { return all.find(tag); }
  bool save(Bytes&) const override { return false; }
  bool load(std::span<const std::byte>) override { return false; }
  void drop() override {}

  Leases leases;
  Membership membership;
  Window window;
  ComponentSet all{std::tie(leases, membership, window)};
};

class ScriptedLink final : public NodeLink {
 public:
  ScriptedLink() {
    for (Decoration* const decoration : all_) decoration->on_start(node_);
  }
  Timestamp now() const override { return node_.time(); }
  void run(absl::AnyInvocable<void(absl::StatusOr<Decorations>)> work) override {
    work(Decorations(all_));
    for (ReadRequest& read : node_.take_reads()) read.done(absl::OkStatus());
    for (AppendRequest& append : node_.take_appends()) {
      (void)node_.apply(append.entry);
      if (append.done) append.done(AppendReceipt());
    }
  }

 private:
  testing::ScriptedNode node_{std::make_unique<Components>()};
  Leaser leaser_;
  MemberControl members_;
  Verification verification_;
  WindowControl window_;
  Decoration* all_[4] = {&leaser_, &members_, &verification_, &window_};
};

// Some bytes from 128 on stand for whole words, so that the fuzzer need not guess them.
std::string line_of(std::span<const std::uint8_t> input) {
  static constexpr const char* kWords[] = {
      "status ",  "leader ",   "transfer ",  "snapshot ",
      "backup ",  "stale ",    "help ",      "verify ",
      "window ",  "leases ",   "lease ",     "take ",
      "extend ",  "release ",  "force ",     "members ",
      "member ",  "add ",      "remove ",    "replace ",
      "learner ", "promote ",  "address ",   "weight ",
      "quorums ", "majority ", "1 ",         "2=",
      "4=a ",     "5s ",       "4294967295", "18446744073709551615"};
  std::string line;
  for (const std::uint8_t byte : input) {
    const std::size_t word = byte - 128u;
    word < std::size(kWords) ? line += kWords[word] : line += static_cast<char>(byte);
  }
  line.resize(std::min(line.size(), kLineBytesMax));
  return line;
}

}  // namespace

// Takes the place of the host's function, which needs a real node.
std::shared_ptr<NodeLink> synod::link_to(const NodeCorePtr& core) {
  return static_cast<IdleCore&>(*core).link;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  const std::string line = line_of({input, size});
  static const auto core = std::make_shared<IdleCore>();
  // A new node costs more than most commands. A line that did not parse changed nothing.
  static bool is_untouched = false;
  if (!std::exchange(is_untouched, false)) core->link = std::make_shared<ScriptedLink>();
  const testing::AllocationBound bound(line.size(), kLineAllowance);
  run_admin_command(core, line, [](const std::string& answer) {
    SYNOD_CHECK(answer.find('\n') == std::string::npos, "an answer is one line");
    is_untouched =
        answer.starts_with("error this node lacks") || answer.starts_with("error wrong arguments");
  });
  return 0;
}

// The dearest lines, which are longer than the fuzzer's.
extern "C" int LLVMFuzzerInitialize(int* /*count*/, char*** /*arguments*/) {
  const auto run = [](const std::string& line) {
    LLVMFuzzerTestOneInput(reinterpret_cast<const std::uint8_t*>(line.data()), line.size());
  };
  std::string letters, repeated = "member", distinct = "member";
  while (letters.size() < kLineBytesMax) letters += "a ";
  run(letters);
  while (repeated.size() + 8 <= kLineBytesMax) repeated += " add 4=a";
  run(repeated);
  for (int id = 4; id <= 257; ++id) {
    distinct += " add " + std::to_string(id) + "=" + std::to_string(id);
    if (id == 64 || id == 129 || id == 257) run(distinct);
  }
  return 0;
}
