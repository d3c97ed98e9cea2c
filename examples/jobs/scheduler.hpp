// The replicated state: a job is queued, then claimed, and then in the outbox until it is
// delivered.
#pragma once

#include <cereal/types/map.hpp>
#include <cereal/types/optional.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/utility.hpp>
#include <cereal/types/variant.hpp>
#include <synod/state.hpp>

namespace jobs {

struct Job {
  std::uint64_t id = 0;
  std::uint64_t attempt = 0;  // How often it has been claimed.
  std::string text;           // Its task; in the outbox, its result.
  void serialize(auto& archive) { archive(CEREAL_NVP(id), CEREAL_NVP(attempt), CEREAL_NVP(text)); }
};

enum class Refusal : std::uint8_t { kNoJob, kNotClaimed };
constexpr std::array<std::string_view, 2> json_names(Refusal) { return {"no-job", "not-claimed"}; }
constexpr int http_status(Refusal refusal) { return refusal == Refusal::kNoJob ? 404 : 409; }

// Gives a kind of entry a result of its own. Stored outcomes must keep their bytes.
template <Refusal kRefusal>
struct Command {
  using Result = std::expected<Job, Refusal>;
  auto entry(this const auto& self) { return self; }
  static Result project(const std::optional<Job>& job) {
    return job ? Result(*job) : std::unexpected(kRefusal);
  }
};

struct Submit {
  using Result = Job;
  [[nodiscard]] Submit entry() const { return *this; }
  static Job project(const std::optional<Job>& job) { return job.value(); }
  std::string text;
  void serialize(auto& archive) { archive(CEREAL_NVP(text)); }
};
struct Claim : Command<Refusal::kNoJob> {
  std::uint32_t seconds = 0;
  void serialize(auto& archive) { archive(CEREAL_NVP(seconds)); }
};
struct Finish : Job, Command<Refusal::kNotClaimed> {};
struct Delivered : Job {};

// As a query, it waits until a job is at that stage, and returns the oldest one.
enum class Stage : std::uint8_t { kQueue, kOutbox };
constexpr std::array<std::string_view, 2> json_names(Stage) { return {"queue", "outbox"}; }
constexpr std::string_view json_key(Stage) { return "first_in"; }
struct Count {
  void serialize(auto& archive) { synod::added_fields(archive, *this); }
};

class Scheduler {
 public:
  using Entry = std::variant<Submit, Claim, Finish, Delivered>;
  using Outcome = std::optional<Job>;  // Empty: the entry has changed nothing.
  // Since version 1, a restore repeats no id, and the callers are checked.
  static constexpr synod::StateVersion kVersion = 1;
  static synod::StateVersion version_of(const Entry& /*entry*/) { return 0; }
  using Query = std::variant<Stage, Count>;

  Outcome apply(const synod::CallContext& context, const Entry& entry) {
    return std::visit([&](const auto& kind) { return run(context, kind); }, entry);
  }

  [[nodiscard]] std::optional<synod::LogTime> wake_at() const {
    if (claims_.empty()) return std::nullopt;
    return claims_.begin()->first.first;
  }
  void on_time(const synod::ApplyContext& context) {
    while (!claims_.empty() && *wake_at() <= context.now())
      workers_.erase(put(context, Stage::kQueue, claims_.extract(claims_.begin()).mapped()).id);
  }

  [[nodiscard]] std::optional<synod::QueryTopic> waits_for(Stage stage) const {
    if (at(stage).empty()) return topic_of(stage);
    return std::nullopt;
  }
  [[nodiscard]] Job answer(Stage stage) const { return at(stage).begin()->second; }
  [[nodiscard]] std::size_t answer(const Count& /*count*/) const { return queue_.size(); }

  void serialize(auto& archive) {
    archive(last_id_, queue_, claims_, outbox_);
    if (synod::snapshot_version(archive) >= 1) archive(workers_);
  }

 protected:
  using Jobs = std::map<std::uint64_t, Job>;  // By id.

  Outcome run(const synod::ApplyContext& context, const Submit& submit) {
    // A restore takes the counter back, but leaps to very high rounds that were never used.
    const bool is_restored = context.version >= 1 && context.round.value() >= 1ULL << 40;
    last_id_ = is_restored ? context.round.value() : last_id_ + 1;
    return put(context, Stage::kQueue, {.id = last_id_, .text = submit.text});
  }
  Outcome run(const synod::CallContext& context, const Claim& claim) {
    if (queue_.empty()) return std::nullopt;
    Job job = queue_.extract(queue_.begin()).mapped();
    if (context.version >= 1) workers_[job.id] = context.caller.user;
    ++job.attempt;
    return claims_[{context.after(std::chrono::seconds(claim.seconds)), job.id}] = job;
  }
  Outcome run(const synod::CallContext& context, const Finish& finish) {
    const auto worker = workers_.find(finish.id);
    if (worker != workers_.end() && worker->second != context.caller.user) return std::nullopt;
    const auto is_its = [&](const auto& claim) {
      return claim.second.id == finish.id && claim.second.attempt == finish.attempt;
    };
    if (std::erase_if(claims_, is_its) == 0) return std::nullopt;
    workers_.erase(finish.id);
    return put(context, Stage::kOutbox, finish);
  }
  Outcome run(const synod::CallContext& context, const Delivered& delivered) {
    if (context.version >= 1 && !context.caller.is_server()) return std::nullopt;
    return outbox_.erase(delivered.id) == 0 ? std::nullopt : Outcome(delivered);
  }

  Job put(const synod::ApplyContext& context, Stage stage, const Job& job) {
    stage == Stage::kQueue ? context.notify_one(topic_of(stage)) : context.notify(topic_of(stage));
    return (stage == Stage::kQueue ? queue_ : outbox_)[job.id] = job;
  }
  [[nodiscard]] const Jobs& at(Stage stage) const {
    return stage == Stage::kQueue ? queue_ : outbox_;
  }
  static synod::QueryTopic topic_of(Stage stage) { return std::to_underlying(stage); }

  std::uint64_t last_id_ = 0;
  Jobs queue_;
  std::map<std::pair<synod::LogTime, std::uint64_t>, Job> claims_;  // By deadline and id.
  std::map<std::uint64_t, std::string> workers_;  // The user who holds each claim, by id.
  Jobs outbox_;
};

}  // namespace jobs
