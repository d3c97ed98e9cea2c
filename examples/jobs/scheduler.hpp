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

struct Submit {
  std::string text;
  void serialize(auto& archive) { archive(CEREAL_NVP(text)); }
};
struct Claim {
  std::uint32_t seconds = 0;
  void serialize(auto& archive) { archive(CEREAL_NVP(seconds)); }
};
struct Finish : Job {};
struct Delivered : Job {};

enum class Stage : std::uint8_t { kQueue, kOutbox };
constexpr std::array<std::string_view, 2> json_names(Stage) { return {"queue", "outbox"}; }

class Scheduler {
 public:
  using Entry = std::variant<Submit, Claim, Finish, Delivered>;
  using Outcome = std::optional<Job>;  // Empty: the entry has changed nothing.
  // Since version 1, a restore repeats no id, and the callers are checked.
  static constexpr synod::StateVersion kVersion = 1;
  static synod::StateVersion version_of(const Entry& /*entry*/) { return 0; }
  // Waits until a job is at that stage, and returns the oldest one.
  struct Query {
    Stage first_in = Stage::kQueue;
    void serialize(auto& archive) { archive(CEREAL_NVP(first_in)); }
  };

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

  [[nodiscard]] std::optional<synod::QueryTopic> waits_for(const Query& query) const {
    if (at(query.first_in).empty()) return topic_of(query.first_in);
    return std::nullopt;
  }
  [[nodiscard]] Job answer(const Query& query) const { return at(query.first_in).begin()->second; }

  void serialize(auto& archive) {
    archive(last_id_, queue_, claims_, outbox_);
    if (synod::snapshot_version(archive) >= 1) archive(workers_);
  }

 private:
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
  static synod::QueryTopic topic_of(Stage stage) {
    return stage == Stage::kQueue ? "job" : "result";
  }

  std::uint64_t last_id_ = 0;
  Jobs queue_;
  std::map<std::pair<synod::LogTime, std::uint64_t>, Job> claims_;  // By deadline and id.
  std::map<std::uint64_t, std::string> workers_;  // The user who holds each claim, by id.
  Jobs outbox_;
};

}  // namespace jobs
