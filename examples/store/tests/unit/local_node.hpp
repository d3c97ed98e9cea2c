// A node of the store without a cluster and without sockets. The test decides when things happen.
#pragma once

#include <deque>

#include <synod/status.hpp>

#include "store/server/conversation.hpp"

namespace store {

class LocalNode final : public Backend {
 public:
  // The default keeps the speed of the machine out of a test.
  explicit LocalNode(Settings settings = {.clients = {.busy_max = std::chrono::hours(1)}},
                     synod::StateVersion first_version = Store::kVersion)
      : server(*this, std::move(settings)) {
    upgrade(first_version);
  }
  void upgrade(synod::StateVersion to) { state.upgrade(version_ = to); }

  void step() {
    auto next = std::move(work.front());
    work.pop_front();
    next();
  }
  void settle() {
    while (!work.empty()) step();
  }
  Answer apply(const Store::Entry& entry) {
    return state.apply({.round = synod::RoundNum(++entries), .id = {}, .version = version_}, entry,
                       local);
  }

  // One step runs the job, and a later one delivers its answer.
  void run(Job& job, Done<absl::StatusOr<Answer>> done) override {
    job.batch.time = now;
    routes.push_back(job.route);
    work.emplace_back([this, &job, done = std::move(done)]() mutable {
      if (failure.has_value()) return done(synod::to_status({.fate = *std::exchange(failure, {})}));
      if (job.version > version_) {
        return done(synod::to_status(
            {.kind = synod::AppendErrorKind::kInvalid, .detail = "run `synod upgrade`"}));
      }
      if (job.route == Route::kLog) last_logged = job.batch.requests;
      if (std::exchange(postpones, false)) return done(Answer{.stop = Stop::kPostponed});
      if (job.route == Route::kSweepAndRead) apply(Sweep{job.batch.time});
      Answer answer = job.route == Route::kLog
                          ? apply(job.entry())
                          : state.read(job.batch, job.route == Route::kStaleRead, routes.size());
      work.emplace_back([answer = std::move(answer), done = std::move(done)]() mutable {
        done(std::move(answer));
      });
    });
  }
  void abandon(Job& job) override {
    job.is_abandoned = true;
    job.is_stranded |= is_leaderless;
  }
  void append(Store::Entry entry, Done<absl::StatusOr<Answer>> done) override {
    work.emplace_back([this, entry = std::move(entry), done = std::move(done)]() mutable {
      if (std::exchange(loses_report, false))
        return done(synod::to_status({.fate = synod::Fate::kUnknown}));
      later(std::move(done), apply(entry));
    });
  }
  synod::StateVersion version() override { return version_; }
  void tick(int count = 1) {
    for (; count > 0; --count, settle()) server.reporter.on_tick(true);
  }
  void inspect(std::function<void(const Store&)> look) override {
    work.emplace_back([this, look] { look(state); });
  }
  void tell(std::uint64_t /*node*/, const Note& note) override { told.push_back(note); }
  void administer(const std::string& /*who*/, const std::string& line,
                  Done<std::string> done) override {
    later(std::move(done), "ok " + line);
  }
  void open_session(Done<absl::StatusOr<synod::SessionId>> done) override {
    later(std::move(done), synod::SessionId());
  }
  void end_session(synod::SessionId, Done<absl::Status> done) override {
    later(std::move(done), absl::OkStatus());
  }
  Overview overview() const override {
    return {.totals = local.totals,
            .databases = local.databases,
            .scripts = local.scripts,
            .script_milliseconds = local.script_milliseconds};
  }

  Store state;
  Server server;
  Store::Local local{&server, {}};
  std::deque<absl::AnyInvocable<void()>> work;
  Time now = 1'000'000;
  std::optional<synod::Fate> failure;  // Of the next job.
  bool postpones = false;
  bool loses_report = false;
  bool is_leaderless = false;  // But its jobs have left it already.
  std::uint64_t entries = 0;
  std::vector<Route> routes;
  std::string last_logged;
  std::vector<Note> told;

 private:
  void later(auto done, auto result) {
    work.emplace_back([done = std::move(done), result]() mutable { done(result); });
  }

  synod::StateVersion version_ = 0;
};

class Caller final : public Link {
 public:
  explicit Caller(LocalNode& node)
      : conversation(std::make_shared<Conversation>(node.server, *this, "here")), node_(node) {}
  ~Caller() override {
    conversation->close();
    node_.settle();
  }

  void send(Text bytes) {
    conversation->receive(bytes);
    update();
  }
  // Sends inline commands, with semicolons between them. Returns all new replies, on one line.
  std::string operator()(std::string lines = "") {
    std::ranges::replace(lines, ';', '\n');
    send(lines + '\n');
    node_.settle();
    std::string replies = std::exchange(received, {});
    std::erase(replies, '\r');
    std::ranges::replace(replies, '\n', ' ');
    return replies.substr(0, replies.size() - 1);
  }
  void ring() {
    conversation->on_alarm();
    update();
  }
  bool is_open() const { return conversation->client().phase == Client::Phase::kOpen; }

  void update() override {
    Client& client = conversation->client();
    conversation->advance();
    if (reads && !client.awaits_report() && client.output.size() > 0) {
      received += client.output.front();
      client.output.take(client.output.size());
      update_soon();
    }
    node_.server.clients.count_memory(client);
    if (client.phase == Client::Phase::kDropped) conversation->close();
  }
  void update_soon() override {
    node_.work.emplace_back([this] { update(); });
  }
  void set_alarm(std::int64_t milliseconds) override { alarm = milliseconds; }

  std::shared_ptr<Conversation> conversation;
  std::string received;
  bool reads = true;
  std::int64_t alarm = 0;

 private:
  LocalNode& node_;
};

inline std::vector<Piece> rest_of(const std::function<std::optional<Piece>()>& frozen) {
  std::vector<Piece> pieces;
  while (std::optional<Piece> piece = frozen()) pieces.push_back(*std::move(piece));
  return pieces;
}

}  // namespace store
