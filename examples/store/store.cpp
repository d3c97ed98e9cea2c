#include "store/store.hpp"

#include <synod/origin.hpp>

#include "store/commands/run_batch.hpp"
#include "store/scripts/interpreter.hpp"

namespace store {
namespace {

constexpr std::size_t kExpiredPerSweep = 2000;

Listener& listener_of(const Store::Local& local) {
  static Listener none;
  return local.listener != nullptr ? *local.listener : none;
}

// A session keeps its small outcomes, so those must be equal on all nodes. An answer that is cut
// stays too large for that.
void fit_into(std::int64_t& room, Answer& answer) {
  if (room < 0 && answer.replies.size() > synod::kOutcomeBytesMax) {
    answer.stop = Stop::kCut;
    answer.replies.resize(synod::kOutcomeBytesMax);
    answer.replies.shrink_to_fit();
  }
  room -= std::ssize(answer.replies);
}

std::vector<Ticket> tickets_of(ProcessId process, const std::vector<std::uint64_t>& numbers) {
  std::vector<Ticket> tickets;
  for (const std::uint64_t number : numbers) tickets.push_back({process, number});
  return tickets;
}

}  // namespace

synod::StateVersion Store::version_of(const Entry& entry) {
  if (const Batch* batch = std::get_if<Batch>(&entry)) return newest_version_in(*batch);
  if (std::holds_alternative<Configure>(entry)) return 2;
  return std::holds_alternative<Sweep>(entry) ? 0 : 1;
}

void Store::upgrade(synod::StateVersion to) {
  version_ = to;
  if (to != 2) return;
  // Version 1 has left a key for each script that ever exceeded a limit.
  std::vector<std::string> marks;
  for (const Record& record : keys_[kScriptDatabase].records()) {
    if (record.name().size() != scripts::kShaBytes) marks.emplace_back(record.name());
  }
  for (const std::string& key : marks) keys_[kScriptDatabase].erase(Name(key));
}

Answer Store::apply(const Context& context, const Entry& entry, Local& local) {
  Answer answer = std::visit([&](const auto& each) { return run(each, local, context); }, entry);
  show_to(local);
  return answer;
}

Answer Store::run(const Batch& batch, Local& local, const Context& context) {
  time_ = std::max(time_, batch.time);
  erase_expired(batch.requests.size() / 8);  // More keys than the batch can add.
  Usher usher(keys_, time_, presence_, listener_of(local));
  Answer answer =
      run_batch(batch, {usher.database(), presence_.audience, &usher, context.version,
                        synod::mix(context.round.value()) ^ time_, settings_.script_milliseconds});
  local.work += usher.database().work().done;
  if (batch.sender == local.node) fit_into(local.reply_room, answer);
  return answer;
}

Answer Store::run(const BatchV1& entry, Local& local, const Context& context) {
  if (entry.batch.uploaded == 0) return run(entry.batch, local, context);
  auto upload = presence_.uploads.extract(entry.batch.ticket);
  if (upload.empty() || upload.mapped().size() != entry.batch.uploaded)
    return {.stop = Stop::kLost, .once = entry.batch.once};
  Batch whole = entry.batch;
  whole.requests = std::move(upload.mapped());
  return run(whole, local, context);
}

Answer Store::run(const Sweep& sweep, Local& /*local*/, const Context& /*context*/) {
  time_ = std::max(time_, sweep.time);
  erase_expired(kExpiredPerSweep);
  // An expired key must not come back.
  const auto has_expired = [this](const Keyspace& each) {
    return each.totals().has_expired(time_);
  };
  if (sweep.corrects_time && std::ranges::none_of(keys_, has_expired))
    time_ = std::max<Time>(sweep.time, 0);
  return {};
}

Answer Store::run(const Report& report, Local& local, const Context& /*context*/) {
  Usher usher(keys_, time_, presence_, listener_of(local));
  usher.end(tickets_of(report.process, report.left), tickets_of(report.process, report.ended));
  return {.stop = presence_.count(report) ? Stop::kDone : Stop::kLost};
}

Answer Store::run(const Forget& forget, Local& local, const Context& /*context*/) {
  const auto found = presence_.processes.find(forget.process);
  if (found == presence_.processes.end() || found->second.pulse != forget.pulse) return {};
  presence_.processes.erase(found);
  presence_.audience.forget(forget.process);
  Usher(keys_, time_, presence_, listener_of(local)).end({}, presence_.tickets_of(forget.process));
  return {};
}

Answer Store::run(const Claim& claim, Local& local, const Context& /*context*/) {
  return Usher(keys_, time_, presence_, listener_of(local)).claim(claim.ticket);
}

Answer Store::run(const Part& part, Local& /*local*/, const Context& /*context*/) {
  return {.stop = presence_.add(part) ? Stop::kDone : Stop::kLost};
}

Answer Store::run(const Configure& settings, Local& /*local*/, const Context& /*context*/) {
  settings_.script_milliseconds = std::min(settings.script_milliseconds, kScriptMillisecondsMax);
  return {};
}

void Store::erase_expired(std::size_t count_max) {
  for (Keyspace& each : keys_) each.erase_expired(time_, count_max);
}

Answer Store::read(const Batch& batch, bool is_stale, std::uint64_t seed) const {
  const Time now = std::max(time_, batch.time);
  Database database(keys_, is_stale ? now : time_, now);
  return run_batch(batch, {database, presence_.audience, nullptr, version_, seed,
                           settings_.script_milliseconds});
}

std::optional<Type> Store::type_of(std::size_t database, Text key) const {
  const Record* record = keys_[database].find(Name(key));
  return record != nullptr && !record->is_expired(time_) ? std::optional(record->type())
                                                         : std::nullopt;
}

std::uint64_t Store::digest() const {
  Digest all = mixed(time_, version_, settings_.script_milliseconds, presence_.digest());
  for (const Keyspace& each : keys_) all = mixed(all, each.digest());
  return all;
}

std::function<std::optional<Piece>()> Store::freeze(std::size_t piece_bytes) {
  return store::freeze(keys_, piece_bytes);
}

void Store::restore(const Piece& piece) { store::restore(keys_, restored_database_, piece); }

void Store::on_loaded(Local& local) const {
  show_to(local);
  listener_of(local).on_loaded();
}

void Store::show_to(Local& local) const {
  local.time = time_;
  const KeyTotals of_scripts = keys_[kScriptDatabase].totals();
  local.totals = {.weight = of_scripts.weight};
  local.scripts = of_scripts.keys - of_scripts.expiring;  // The others are those of ScriptLimit.
  local.script_milliseconds = settings_.script_milliseconds;
  for (std::size_t number = 0; number < kDatabaseCount; ++number) {
    local.databases[number] = keys_[number].totals();
    local.totals.add(local.databases[number]);
  }
}

}  // namespace store
