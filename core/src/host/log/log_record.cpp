// Turns events into records, and records into text.
#include <algorithm>
#include <array>
#include <utility>

#include <synod/log.hpp>
#include <synod/text.hpp>

namespace synod {
namespace {

// An observer gets the end of a problem as a Warning too. These are the beginnings of those texts.
// tests/tidy checks that the sources still have each of them.
constexpr std::array<std::string_view, 10> kGoodNews = {
    "this node's storage completes writes in time again",
    "this node's storage takes records again",
    "this node's database takes commits again",
    "this node has repaired its storage",
    "this node dials again, because the other side closed",
    "this node has all entries again",
    "this node uses its new certificate",
    "this node can use its TLS files again",
    "this node hands the lead to a preferred member",
    "a slow member is fast again",
};

using LogFields = std::vector<LogField>;

// The level and the fields of each kind of event.
struct EventMeaning {
  LogLevel level = LogLevel::kDebug;
  const char* kind = "other";
  LogFields fields = {};
};

constexpr LogLevel warning_if(bool is_bad) { return is_bad ? LogLevel::kWarning : LogLevel::kInfo; }

struct MeaningOfEvent {
  EventMeaning operator()(const auto& /*other*/) const { return {}; }
  EventMeaning operator()(const Started& event) const {
    return {LogLevel::kInfo, "started", {{"round", event.applied.value()}}};
  }
  EventMeaning operator()(const StandingChanged& event) const {
    return {LogLevel::kDebug, "standing", {{"standing", std::string(to_string(event.after))}}};
  }
  EventMeaning operator()(const ParticipationChanged& event) const {
    return {LogLevel::kInfo,
            "participation",
            {{"participation", std::string(to_string(event.after))},
             {"reason", std::string(to_string(event.reason))}}};
  }
  EventMeaning operator()(const Installed& event) const {
    return {LogLevel::kInfo, "installed", {{"round", event.round.value()}}};
  }
  EventMeaning operator()(const ClusterChanged& event) const {
    return {LogLevel::kInfo, "members", {{"round", event.from.value()}}};
  }
  EventMeaning operator()(const LeaderChanged& event) const {
    return {LogLevel::kInfo, "leader", {{"leader", event.leader.id().value()}}};
  }
  EventMeaning operator()(const Ejected& event) const {
    return {LogLevel::kError, "ejected", {{"round", event.round.value()}}};
  }
  EventMeaning operator()(const SnapshotTaken& event) const {
    if (!event.snapshot.has_value()) return {LogLevel::kWarning, "snapshot_failed"};
    return {LogLevel::kInfo,
            "snapshot",
            {{"round", event.snapshot->round.value()}, {"bytes", event.snapshot->size}}};
  }
  EventMeaning operator()(const RemovalComplete& event) const {
    return {LogLevel::kInfo, "removed", {{"round", event.boundary.value()}}};
  }
  EventMeaning operator()(const SilenceChanged& event) const {
    return {warning_if(event.is_silent),
            event.is_silent ? "peer_silent" : "peer_heard",
            {{"peer", event.node.value()}}};
  }
  EventMeaning operator()(const Upgraded& event) const {
    return {LogLevel::kInfo, "upgraded", {{"version", to_string(event.version)}}};
  }
  EventMeaning operator()(const FoundingEnded& event) const {
    if (!event.failure.empty()) return {LogLevel::kWarning, "founding_failed"};
    return {LogLevel::kInfo, "founded", {{"cluster_id", to_string(event.cluster)}}};
  }
  EventMeaning operator()(const Warning& event) const {
    const bool is_good = std::ranges::any_of(
        kGoodNews, [&event](std::string_view news) { return event.text.starts_with(news); });
    return {warning_if(!is_good), is_good ? "notice" : "warning"};
  }
  EventMeaning operator()(const Violation& /*event*/) const {
    return {LogLevel::kError, "violation"};
  }
};

}  // namespace

std::string_view to_string(LogLevel level) {
  constexpr std::array<std::string_view, 4> kNames = {"debug", "info", "warning", "error"};
  return kNames[static_cast<std::size_t>(level)];
}

LogLevel level_of(const Event& event) { return std::visit(MeaningOfEvent(), event).level; }

LogRecord log_record(NodeId node, const Event& event) {
  const EventMeaning meaning = std::visit(MeaningOfEvent(), event);
  const auto* const warning = std::get_if<Warning>(&event);
  LogRecord record{.level = meaning.level,
                   .source = "node " + to_string(node),
                   .text = warning != nullptr ? warning->text : describe(event),
                   .fields = {{"node", node.value()}, {"event", meaning.kind}}};
  record.fields.append_range(meaning.fields);
  return record;
}

std::string describe(const LogRecord& record) {
  std::string line = record.source.empty() ? "" : record.source + ": ";
  if (record.level == LogLevel::kWarning) line += "warning: ";
  if (record.level == LogLevel::kError) line += "error: ";
  line += record.text;
  return printable_text(line, ' ');
}

}  // namespace synod
