// One node: callbacks, futures and coroutines; options and errors; sessions; observers; a restart.
#include <atomic>
#include <map>
#include <optional>
#include <variant>

#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <asio/thread_pool.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/variant.hpp>
#include <synod/admin_port.hpp>
#include <synod/node.hpp>
#include <synod/status.hpp>
#include <synod/status_line.hpp>

#include "expect.hpp"

struct Deposit {
  std::string account;
  std::int64_t amount = 0;
  template <class Archive>
  void serialize(Archive& archive) {
    archive(account, amount);
  }
};
struct SetFee {
  std::int64_t fee = 0;
  template <class Archive>
  void save(Archive& archive) const {
    archive(fee);
  }
  template <class Archive>
  void load(Archive& archive) {
    archive(fee);
  }
};

struct Bank {
  using Entry = std::variant<Deposit, SetFee>;
  using Outcome = std::int64_t;
  struct Local {
    int applied = 0;
    int loaded = 0;
  };

  std::variant<Outcome, synod::Eject> apply(const synod::ApplyContext& context, const Entry& entry,
                                            Local& local) {
    if (context.round != round.next()) return synod::Eject{"a round is missing"};
    round = context.round;
    ++local.applied;
    if (const auto* deposit = std::get_if<Deposit>(&entry))
      return accounts[deposit->account] += deposit->amount;
    return fee = std::get<SetFee>(entry).fee;
  }
  void skip(synod::RoundNum skipped) { round = skipped; }
  void on_loaded(Local& local) const { ++local.loaded; }
  [[nodiscard]] std::uint64_t concurrency() const { return 64; }
  [[nodiscard]] std::uint64_t digest() const { return accounts.size(); }
  template <class Archive>
  void serialize(Archive& archive, std::uint32_t /*version*/) {
    archive(accounts, fee, round);
  }

  std::map<std::string, std::int64_t> accounts;
  std::int64_t fee = 0;
  synod::RoundNum round;
};
static_assert(synod::State<Bank>);

struct IsRich {  // A typed command.
  using Result = bool;
  [[nodiscard]] Bank::Entry entry() const { return Deposit{"ann", 0}; }
  static Result project(const Bank::Outcome& balance) { return balance > 100; }
};

using Node = synod::Node<Bank>;
std::int64_t balance(const Bank& bank) { return bank.accounts.at("ann"); }

synod::NodeOptions options(synod::ClusterId cluster = {}) {
  synod::NodeOptions options{.id = synod::NodeId(1),
                             .cluster = "bank",
                             .cluster_id = cluster,
                             .members = {{.id = synod::NodeId(1), .address = address(0)}},
                             .found_alone = true,
                             .founding_delay = 0s};
  options.limits.entry_bytes_max = 4096;
  options.tuning.append_timeout = 30s;
  options.tuning.snapshot_every_bytes = 0;
  return options;
}

void with_callbacks(const std::string& directory) {
  asio::io_context io;
  Node node(io, options(), synod::tcp(address(0)), synod::journal(directory));
  int started = 0, stopped = 0;
  std::vector<std::int64_t> outcomes, fees;
  node.on_event([&](const synod::Event& event) {
    if (std::holds_alternative<synod::Started>(event)) started += !synod::describe(event).empty();
    SYNOD_EXPECT(std::get_if<synod::Violation>(&event) == nullptr);
  });
  node.on_applied([&](const synod::AppliedEffect<Bank>& effect) {
    SYNOD_EXPECT(effect.context.round == effect.state.round && !effect.context.id.is_nil());
    if (std::holds_alternative<Deposit>(effect.entry)) outcomes.push_back(effect.outcome);
  });
  node.follow_setting([](const Bank& bank) { return bank.fee; },
                      [&](std::int64_t fee) { fees.push_back(fee); });
  const auto count_stop = [&](const absl::Status& end) { stopped += end.ok(); };
  const auto after_fee = [&](const absl::StatusOr<std::int64_t>&) {
    SYNOD_EXPECT(node.local().applied == 2 && node.view().leader.is_self());
    node.async_shut_down(count_stop);
  };
  node.async_start([&](const absl::Status& status) {
    SYNOD_MUST(status);
    node.async_wait_stopped(count_stop);
    node.async_append(Deposit{"ann", 5}, [&](absl::StatusOr<std::int64_t> sum) {
      SYNOD_EXPECT(SYNOD_MUST(std::move(sum)) == 5);
      node.async_append(Bank::Entry(SetFee{2}), after_fee);
    });
  });
  io.run();
  SYNOD_EXPECT(started == 1 && stopped == 2);
  SYNOD_EXPECT(outcomes == std::vector<std::int64_t>{5} && fees == std::vector<std::int64_t>{0, 2});
}

synod::AppendOptions in_session(const std::string& name, std::uint64_t number) {
  synod::SessionId session;
  SYNOD_EXPECT(synod::parse_session_id(name, session));
  synod::AppendOptions options;
  options.session = {.session = session, .number = number, .released_below = number};
  return options;
}

// Returns the names of the cluster and of a session.
std::pair<std::string, std::string> with_futures(const std::string& directory,
                                                 const Scratch& scratch) {
  asio::thread_pool pool(2);
  synod::NodeOptions recording = options();
  recording.recording_directory = scratch / "recordings";
  Node node(pool, std::move(recording), synod::tcp(address(0)),
            synod::journal(directory, synod::Copies::kMayBeOld));
  SYNOD_MUST(node.async_start(asio::use_future).get());
  SYNOD_EXPECT(SYNOD_MUST(node.async_read(balance, asio::use_future).get()) == 5);

  synod::AppendOptions how;
  how.timeout = 20s;
  how.until_certain = true;
  how.importance = synod::Importance::kGainLeadership;
  how.retry = synod::retry_with_back_off(5ms, 100ms, 1000);
  SYNOD_EXPECT(SYNOD_MUST(node.async_append(Deposit{"ann", 100}, how, asio::use_future).get()) ==
               105);
  SYNOD_EXPECT(SYNOD_MUST(node.async_append(IsRich{}, asio::use_future).get()));

  const absl::Status large =
      node.async_append(Deposit{std::string(5000, 'x'), 1}, asio::use_future).get().status();
  const std::optional<synod::AppendError> error = synod::append_error(large);
  SYNOD_EXPECT(absl::IsInvalidArgument(large) && error &&
               error->kind == synod::AppendErrorKind::kTooLarge);
  SYNOD_EXPECT(error->fate == synod::Fate::kDidNotHappen && !error->curable() &&
               !synod::reason_of(*error).empty());
  how.rounds = {synod::RoundNum(1), synod::RoundNum(1)};
  SYNOD_EXPECT(absl::IsOutOfRange(
      node.async_append(Deposit{"ann", 1}, how, asio::use_future).get().status()));

  const std::string session = to_string(
      SYNOD_MUST(node.async_open_session({.timeout = 1h, .nonce = 7}, asio::use_future).get()));
  for (int copy = 0; copy < 2; ++copy) {
    SYNOD_EXPECT(
        SYNOD_MUST(
            node.async_append(Deposit{"ann", 1}, in_session(session, 1), asio::use_future).get()) ==
        106);
  }

  const synod::SavedSnapshot saved = SYNOD_MUST(node.async_take_snapshot(asio::use_future).get());
  const synod::SnapshotPtr copy = SYNOD_MUST(node.async_copy_snapshot(asio::use_future).get());
  const synod::Backup backup =
      SYNOD_MUST(node.async_back_up(scratch / "backups", {.keep = 2}, asio::use_future).get());
  SYNOD_EXPECT(saved.size > 0 && copy->round >= saved.round && !copy->bytes.empty());
  SYNOD_EXPECT(std::filesystem::file_size(backup.path) == backup.bytes &&
               backup.round >= saved.round);
  SYNOD_EXPECT(
      std::filesystem::exists(SYNOD_MUST(node.async_save_recording(asio::use_future).get())));

  const synod::NodeStatus status = node.async_status(asio::use_future).get();
  SYNOD_EXPECT(status.running && status.cluster_name == "bank" && status.state_digest == 1u &&
               status.sessions == 1);
  SYNOD_EXPECT(status.standing == synod::Standing::kLeading &&
               status.participation == synod::Participation::kActive);
  SYNOD_EXPECT(status.concurrency == 64 && status.cluster->members.size() == 1 &&
               status.activity.appends_ok >= 3);
  SYNOD_EXPECT(status.snapshots.saved && status.stats.writes > 0 &&
               !synod::status_line(status).empty());
  synod::AdminPort admin(node);
  SYNOD_EXPECT(synod::is_status_of(admin.async_ask("status", asio::use_future).get(), "bank",
                                   status.cluster_id));
  SYNOD_MUST(node.async_shut_down(asio::use_future).get());
  const absl::Status late = node.async_append(SetFee{1}, asio::use_future).get().status();
  SYNOD_EXPECT(synod::append_error(late)->kind == synod::AppendErrorKind::kShutDown);
  return {to_string(status.cluster_id), session};
}

asio::awaitable<void> with_coroutines(Node& node, std::string session) {
  SYNOD_MUST(co_await node.async_start(asio::use_awaitable));
  const Deposit one{"ann", 1};
  const synod::AppendOptions repeat = in_session(session, 1), next = in_session(session, 2);
  absl::StatusOr<std::int64_t> sum = co_await node.async_append(one, repeat, asio::use_awaitable);
  SYNOD_EXPECT(SYNOD_MUST(sum) == 106 && node.local().loaded == 1);
  sum = co_await node.async_read(synod::kStale, balance, asio::use_awaitable);
  SYNOD_EXPECT(SYNOD_MUST(sum) == 106);
  SYNOD_MUST(co_await node.async_end_session(repeat.session->session, asio::use_awaitable));
  sum = co_await node.async_append(one, next, asio::use_awaitable);
  SYNOD_EXPECT(!sum.ok() &&
               synod::append_error(sum.status())->kind == synod::AppendErrorKind::kSessionEnded);
  synod::ReadOptions fresh(synod::kLinearizable);
  fresh.timeout = 20s;
  sum = co_await node.async_read(fresh, balance, asio::use_awaitable);
  SYNOD_EXPECT(SYNOD_MUST(sum) == 106);
  SYNOD_MUST(co_await node.async_shut_down(asio::use_awaitable));
}

int main() {
  const Scratch scratch;
  with_callbacks(scratch / "1");
  const auto [cluster, session] = with_futures(scratch / "1", scratch);

  synod::ClusterId id;
  SYNOD_EXPECT(synod::parse_cluster_id(cluster, id));
  asio::io_context io;
  Node node(io.get_executor(), options(id), synod::tcp(address(0)), synod::journal(scratch / "1"));
  auto ended = asio::co_spawn(io, with_coroutines(node, session), asio::use_future);
  io.run();
  ended.get();
}
