#include "chat/harness/json.hpp"

#include <algorithm>
#include <ostream>
#include <set>
#include <stdexcept>

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <nlohmann/json.hpp>

#include <synod/text_file.hpp>

namespace chat {
namespace {

using Json = nlohmann::json;

// In the order of StepType.
constexpr const char* kTypeNames[] = {"Start",  "Connect", "Disconnect", "Put",       "Get",
                                      "Crash",  "Sleep",   "Restart",    "Pause",     "Resume",
                                      "Expect", "PutWait", "Wipe",       "Partition", "Heal"};
constexpr std::uint64_t kIdMax = 63;
constexpr std::uint64_t kDayInMilliseconds = 86'400'000;
constexpr std::uint64_t kPutBytesMax = 256u << 20;  // Of a scenario, with the records of its puts.

void require(bool condition, const std::string& complaint) {
  if (!condition) throw std::invalid_argument(complaint);
}

const Json& field(const Json& step, const std::string& key) {
  require(step.contains(key), "\"" + key + "\" is missing");
  return step[key];
}

std::uint64_t number(const Json& step, const std::string& key, std::uint64_t min,
                     std::uint64_t max) {
  const Json& value = field(step, key);
  require(value.is_number_unsigned() && value >= min && value <= max,
          absl::StrCat("\"", key, "\" needs a number from ", min, " to ", max));
  return value;
}

std::string text(const Json& step, const std::string& key) {
  require(field(step, key).is_string(), "\"" + key + "\" needs a string");
  return step[key];
}

Messages texts(const Json& step, const std::string& key) {
  const Json& value = field(step, key);
  require(
      value.is_array() && std::all_of(value.begin(), value.end(), std::mem_fn(&Json::is_string)),
      "\"" + key + "\" needs an array of strings");
  return value.get<Messages>();
}

Groups read_groups(const Json& groups) {
  const std::string wanted = "\"groups\" needs arrays of ids, each id once, such as [[0, 1], [2]]";
  std::set<ServerId> seen;
  require(groups.is_array(), wanted);
  for (const Json& group : groups) {
    require(group.is_array(), wanted);
    for (const Json& id : group) {
      require(id.is_number_unsigned() && id <= kIdMax && seen.insert(id.get<ServerId>()).second,
              wanted);
    }
  }
  return groups.get<Groups>();
}

StepType read_type(const Json& step) {
  const std::string name = text(step, "type");
  const auto found = std::ranges::find(kTypeNames, name);
  require(found != std::end(kTypeNames),
          "the type " + excerpt(name) + " is not one of " + absl::StrJoin(kTypeNames, ", "));
  return static_cast<StepType>(found - std::begin(kTypeNames));
}

void read_start(const Json& json, Step& step) {
  step.port = number(json, "port", 1, 65'535);
  step.servers = number(json, "count", *step.id + 1, kIdMax + 1);
  if (json.contains("args")) step.arguments = texts(json, "args");
}

void read_put(const Json& json, Step& step) {
  step.message = text(json, "message");
  if (json.contains("times")) step.times = number(json, "times", 1, 1'000'000);
}

void read_expectation(const Json& json, Step& step) {
  if (json.contains("equals")) step.equals = texts(json, "equals");
  if (json.contains("count")) step.count = number(json, "count", 0, UINT32_MAX);
  if (json.contains("contains")) {
    const bool is_one = json["contains"].is_string();
    step.contains = is_one ? Messages{text(json, "contains")} : texts(json, "contains");
  }
  require(step.equals || step.count || !step.contains.empty(),
          "Expect needs \"equals\", \"contains\" or \"count\"");
}

// A misspelt key would silently drop a check.
void check_keys(const Json& step) {
  static constexpr const char* kKeys[] = {"type",  "id", "port",   "count",  "args",     "message",
                                          "times", "ms", "groups", "equals", "contains", "timeout"};
  for (const auto& item : step.items()) {
    require(std::ranges::contains(kKeys, item.key()),
            "the key " + excerpt(item.key()) + " is not one of " + absl::StrJoin(kKeys, ", "));
  }
}

Step read_step(const Json& json) {
  using enum StepType;
  require(json.is_object(), "a step must be an object");
  Step step{.type = read_type(json)};
  check_keys(json);
  const StepType type = step.type;
  if (type != kSleep && type != kPartition && type != kHeal)
    step.id = number(json, "id", 0, kIdMax);
  if (type == kSleep) step.duration.emplace(number(json, "ms", 0, kDayInMilliseconds));
  if (type != kSleep && json.contains("timeout")) {
    step.duration.emplace(number(json, "timeout", 1, kDayInMilliseconds));
  }
  if (type == kStart) read_start(json, step);
  if (type == kPut || type == kPutWait) read_put(json, step);
  if (type == kExpect) read_expectation(json, step);
  require(type == kExpect || !(json.contains("equals") || json.contains("contains")),
          "only Expect checks \"equals\" and \"contains\"");
  if (type == kPartition) step.groups = read_groups(field(json, "groups"));
  return step;
}

// Checks that each step can follow the earlier ones.
class Sequence {
 public:
  void add(const Step& step) {
    using enum StepType;
    if (!step.id.has_value() || step.type == kCrash) return;
    const std::string server = absl::StrCat("server ", *step.id);
    if (step.type == kStart) started_.insert(*step.id);
    require(started_.contains(*step.id), server + " was never started: add a Start before");
    if (step.type == kConnect) connected_.insert(*step.id);
    if (step.type == kDisconnect) connected_.erase(*step.id);
    const Record kind{.type = step.type};
    if (!kind.is_put() && !kind.is_get()) return;
    require(connected_.contains(*step.id), server + " has no connection: add a Connect before");
    put_bytes_ += step.times.value_or(1) * (step.message.size() + sizeof(Record));
    require(put_bytes_ <= kPutBytesMax, "the puts need more than 256 MiB: use fewer");
  }

 private:
  std::set<ServerId> started_;
  std::set<ServerId> connected_;
  std::uint64_t put_bytes_ = 0;
};

Json read_array(const std::string& content) {
  try {
    Json steps = Json::parse(content);
    require(steps.is_array(), "it must contain an array of steps");
    return steps;
  } catch (const Json::parse_error& error) {
    throw std::invalid_argument(absl::StrCat("it is not valid JSON at byte ", error.byte));
  } catch (const Json::out_of_range&) {
    throw std::invalid_argument("it contains a number that is too large");
  }
}

Json report_of(std::uint64_t run, const Record& record) {
  using Milliseconds = std::chrono::duration<double, std::milli>;
  const bool is_done = record.result == Result::kDone;
  const Json id = record.id.has_value() ? Json(*record.id) : Json();
  Json line = {
      {"run", run},
      {"type", type_name(record.type)},
      {"id", id},
      {"client", record.is_put() || record.is_get() ? id : Json()},
      {"start", Milliseconds(record.start).count()},
      {"end", record.result == Result::kUnknown ? Json() : Json(Milliseconds(record.end).count())},
      {"ok", is_done},
      {"slot", record.is_put() && is_done ? Json(record.slot) : Json()}};
  if (record.is_put()) line["message"] = record.message;
  if (record.is_get()) line["messages"] = is_done ? Json(record.messages) : Json();
  return line;
}

}  // namespace

absl::StatusOr<Scenario> read_scenario(const std::string& path) {
  const absl::StatusOr<std::string> content = synod::read_text_file(path, 4u << 20);
  if (!content.ok()) return content.status();
  Scenario scenario;
  Sequence sequence;
  std::string place = path;
  try {
    for (const Json& step : read_array(*content)) {
      place = absl::StrCat(path, ", step ", scenario.size() + 1);
      sequence.add(scenario.emplace_back(read_step(step)));
    }
    place = path;
    require(std::ranges::contains(scenario, StepType::kStart, &Step::type),
            "it starts no server, so it tests nothing: add a Start");
  } catch (const std::invalid_argument& wrong) {
    return absl::InvalidArgumentError(place + ": " + wrong.what());
  }
  return scenario;
}

void write_report(std::ostream& out, std::uint64_t run, const History& history) {
  for (const Record& record : history) {
    if (record.is_probe) continue;
    out << report_of(run, record).dump(-1, ' ', false, Json::error_handler_t::replace) << '\n';
  }
  out.flush();
}

std::string type_name(StepType type) { return kTypeNames[static_cast<std::size_t>(type)]; }

}  // namespace chat
