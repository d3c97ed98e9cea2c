// File: apply_link.hpp
//
// What a state reaches through its ApplyContext: its clock, and the queries that wait. Not for
// applications.
#pragma once

#include <optional>
#include <string>

#include <synod/bytes.hpp>
#include <synod/entry.hpp>
#include <synod/log_time.hpp>
#include <synod/query_topic.hpp>

namespace synod {

// Adds up the log's steps of time for one state, and keeps its date (docs/protocol/time.md). It is
// replicated, and is saved like a component. Until the state uses the time, that stands at zero.
// Until then, or until the first date, the clock is in no snapshot.
//
// Invariant: after an entry, the time advances by at most kTimeResolution more than the clocks of
// a majority do.
class StateClock {
 public:
  static constexpr ComponentTag kTag = 253;

  [[nodiscard]] bool runs() const { return runs_; }
  [[nodiscard]] LogTime time() const { return time_; }
  [[nodiscard]] std::optional<LogDate> date() const { return date_; }
  void start() { runs_ = true; }
  void on_entry() { has_entry_ = true; }
  // The entry is a step of time that took effect.
  void pass(const Entry& entry);
  // For any entry that the state does not apply.
  void read_if_stamp(const Entry& entry);

  // These two are as Component::shortest_timeout(). The state wants to be called at `wish`.
  [[nodiscard]] Duration shortest_timeout() const {
    return runs_ && has_entry_ ? finest_timeout() : Duration::max();
  }
  [[nodiscard]] Duration shortest_timeout(LogTime wish) const;

  // These two are as in a Component, but save() requires that the clock runs or has a date.
  [[nodiscard]] Payload save() const;
  [[nodiscard]] bool load(const Payload& saved);

 private:
  [[nodiscard]] static Duration finest_timeout();

  LogTime time_;
  std::optional<LogDate> date_;
  bool runs_ = false;
  bool has_entry_ = false;  // The state has applied an entry since the last step.
};

// A call of ApplyContext::notify() or notify_one().
struct TopicNotice {
  QueryTopic topic;
  bool is_for_one = false;
};

// Hears which topics a state notifies. It must not call the state.
class TopicListener {
 public:
  virtual ~TopicListener() = default;
  virtual void on_notified(TopicNotice notice) = 0;
};

// Each StateAdapter has one.
struct ApplyHost {
  void notify(QueryTopic topic, bool is_for_one = false) const {
    if (listener != nullptr) listener->on_notified({topic, is_for_one});
  }

  StateClock clock;
  TopicListener* listener = nullptr;
};

// Leads from an ApplyContext to its host. Without one, the time is fixed and nobody is notified.
class ApplyLink {
 public:
  ApplyLink() = default;
  ApplyLink(LogTime fixed) : fixed_(fixed) {}  // NOLINT: meant to convert.
  ApplyLink(LogTime fixed, std::optional<LogDate> date) : fixed_(fixed), fixed_date_(date) {}
  explicit ApplyLink(ApplyHost& host) : host_(&host) {}

  [[nodiscard]] LogTime now() const {
    if (host_ == nullptr) return fixed_;
    host_->clock.start();
    return host_->clock.time();
  }
  [[nodiscard]] std::optional<LogDate> date() const {
    return host_ != nullptr ? host_->clock.date() : fixed_date_;
  }
  void notify(QueryTopic topic, bool is_for_one = false) const {
    if (host_ != nullptr) host_->notify(topic, is_for_one);
  }
  // The time, for a person. It does not start the clock.
  [[nodiscard]] std::string text() const {
    return std::to_string((host_ != nullptr ? host_->clock.time() : fixed_).since_start.count()) +
           "us";
  }

 private:
  ApplyHost* host_ = nullptr;
  LogTime fixed_;
  std::optional<LogDate> fixed_date_;
};
SYNOD_PRINTS_TEXT(ApplyLink);

}  // namespace synod
