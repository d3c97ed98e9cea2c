#include "decoration_settings.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include <absl/strings/numbers.h>

#include <synod/text.hpp>

#include "built_decorations.hpp"
#include "by_node.hpp"

namespace synod::config_detail {
namespace {

[[maybe_unused]] constexpr Duration kShortestPause = std::chrono::milliseconds(1);

SettingValue names_setting(std::string& names) {
  const auto read = [&names](const std::string& list) {
    names = list;
    return "";
  };
  return {SettingType::kList, read, [&names] { return names; }};
}

bool names(const std::string& list, std::string_view name) {
  return std::ranges::contains(split_list(list), name);
}

auto find_decoration(DecorationList& list, std::string_view name) {
  return std::ranges::find_if(list,
                              [name](const auto& each) { return each && each->name() == name; });
}

#ifdef SYNOD_HAS_ENSURE_LEADERSHIP
SettingValue priorities_setting(std::map<NodeId, int>& priorities) {
  const auto texts = std::make_shared<ByNode>();
  for (const auto& [id, priority] : priorities) (*texts)[id] = std::to_string(priority);
  const auto is_priority = [](const std::string& text) {
    int priority = 0;
    return absl::SimpleAtoi(text, &priority);
  };
  SettingValue value = by_node_setting(*texts, is_priority, "1=PRIORITY,2=PRIORITY,...");
  value.read = [&priorities, texts, read = value.read](const std::string& list) {
    std::string wanted = read(list);
    priorities.clear();
    for (const auto& [id, text] : *texts) priorities[id] = std::stoi(text);
    return wanted;
  };
  return value;
}
#endif

#ifdef SYNOD_HAS_WINDOW
// "8", or "8-1024".
SettingValue window_setting(std::optional<WindowBounds>& initial) {
  const auto read = [&initial](const std::string& value) {
    const std::vector<std::string> ends = split_list(value, '-');
    WindowBounds& bounds = initial.emplace();
    const bool is_read = (ends.size() == 1 || ends.size() == 2) &&
                         number_setting(bounds.min).read(ends.front()).empty() &&
                         number_setting(bounds.max).read(ends.back()).empty();
    return is_read && bounds.is_valid() ? "" : "1 to 65536 rounds, or bounds such as 8-1024";
  };
  const auto show = [&initial]() -> std::string {
    if (!initial.has_value()) return {};
    const std::string min = std::to_string(initial->min);
    return initial->min == initial->max ? min : min + "-" + std::to_string(initial->max);
  };
  return {SettingType::kNumber, read, show};
}
#endif

}  // namespace

// The options of one decoration.
template <class T>
class DecorationSettings::Section {
 public:
  explicit Section(DecorationSettings& all) : all_(all), name_(T().name()) {
    const auto own = find_decoration(all.list_, name_);
    const T* const given = own == all.list_.end() ? nullptr : dynamic_cast<T*>(own->get());
    // Another class that takes this name has its own options.
    is_replaced_ = own != all.list_.end() && given == nullptr;
    if (given != nullptr) *options_ = given->options();
    all.option_setters_.emplace_back([&list = all.list_, name = name_, options = options_] {
      const auto found = find_decoration(list, name);
      T* const chosen = found == list.end() ? nullptr : dynamic_cast<T*>(found->get());
      if (chosen == nullptr) return;
      // The program may hold a pointer to its decoration, so that stays where it can.
      if constexpr (requires { chosen->set_options(*options); }) {
        chosen->set_options(*options);
      } else {
        *chosen = T(*options);
      }
    });
  }

  T::Options* operator->() const { return options_.get(); }

  void add(const char* option, const SettingValue& value) const {
    if (is_replaced_) return;
    const std::string key = "decorations." + name_ + "." + option;
    all_.keys_.emplace_back(key, name_);
    all_.settings_.add(
        {.key = key, .applies = [&all = all_, name = name_] { return all.has(name); }}, value);
  }

 private:
  DecorationSettings& all_;
  std::string name_;
  std::shared_ptr<typename T::Options> options_ = std::make_shared<typename T::Options>();
  bool is_replaced_ = false;
};

DecorationSettings::DecorationSettings(Settings& settings, DecorationList& list)
    : settings_(settings), list_(list) {
  for (const auto& [name, help, target] :
       {std::tuple("with", "Add these to the program's decorations", &choice_.with),
        std::tuple("without", "Leave these out", &choice_.without)}) {
    settings.add({.key = std::string("decorations.") + name,
                  .flags = std::string("--") + name,
                  .value_name = "DECORATION,...",
                  .help = help,
                  .repeats = true},
                 names_setting(*target));
  }
  add_catching_up();
  add_leadership();
  add_upkeep();
}

void DecorationSettings::add_catching_up() {
#ifdef SYNOD_HAS_AUTOFILL
  const Section<Autofill> autofill(*this);
  autofill.add("delay", time_setting(autofill->delay));
  autofill.add("batch_rounds", number_setting(autofill->batch_rounds, 1));
  autofill.add("retry_after", time_setting(autofill->retry_after, kShortestPause));
#endif
#ifdef SYNOD_HAS_CATCH_UP
  const Section<CatchUp> catch_up(*this);
  catch_up.add("range_rounds", number_setting(catch_up->range_rounds, 1));
  catch_up.add("range_bytes", bytes_setting(catch_up->range_bytes, 1));
  catch_up.add("in_flight_max", number_setting(catch_up->in_flight_max, 1));
  catch_up.add("timeout", time_setting(catch_up->timeout, kShortestPause));
#endif
}

void DecorationSettings::add_leadership() {
#ifdef SYNOD_HAS_DELEGATION
  const Section<Delegation> delegation(*this);
  delegation.add("resend_after", time_setting(delegation->resend_after, kShortestPause));
  delegation.add("message_bytes", bytes_setting(delegation->message_bytes, 1));
  delegation.add("window_bytes_max", bytes_setting(delegation->window_bytes_max, 1));
  delegation.add("dissents", switch_setting(delegation->dissents));
#endif
#ifdef SYNOD_HAS_ENSURE_LEADERSHIP
  const Section<EnsureLeadership> leadership(*this);
  leadership.add("priorities", priorities_setting(leadership->priorities));
  leadership.add("probation", time_setting(leadership->probation));
  leadership.add("slow_write", time_setting(leadership->slow_write));
  leadership.add("margin", time_setting(leadership->margin));
#endif
#ifdef SYNOD_HAS_HEARTBEATS
  const Section<Heartbeats> heartbeats(*this);
  heartbeats.add("interval", time_setting(heartbeats->interval));
  heartbeats.add("leader_interval", time_setting(heartbeats->leader_interval));
  heartbeats.add("jitter_percent", number_setting(heartbeats->jitter_percent, 0, 50));
#endif
#ifdef SYNOD_HAS_MASTER_LEASES
  const Section<MasterLeases> leases(*this);
  leases.add("duration", time_setting(leases->duration));
#endif
}

void DecorationSettings::add_upkeep() {
#ifdef SYNOD_HAS_OUTCOME_CHECK
  const Section<OutcomeCheck> outcomes(*this);
  outcomes.add("interval", time_setting(outcomes->interval, kShortestPause));
  outcomes.add("outcome_version", number_setting(outcomes->outcome_version));
#endif
#ifdef SYNOD_HAS_SNAPSHOTS
  const Section<Snapshots> snapshots(*this);
  snapshots.add("entries", number_setting(snapshots->entries));
  snapshots.add("bytes", bytes_setting(snapshots->bytes));
  snapshots.add("interval", time_setting(snapshots->interval));
  snapshots.add("notice", time_setting(snapshots->notice));
  snapshots.add("patience", time_setting(snapshots->patience, kShortestPause));
#endif
#ifdef SYNOD_HAS_VERIFICATION
  const Section<Verification> verification(*this);
  verification.add("interval", time_setting(verification->interval));
  verification.add("entries", number_setting(verification->entries));
  verification.add("digest_version", number_setting(verification->digest_version));
  verification.add("ejections_max", number_setting(verification->ejections_max));
  verification.add("repeat_after", time_setting(verification->repeat_after, kShortestPause));
#endif
#ifdef SYNOD_HAS_WINDOW
  const Section<WindowControl> window(*this);
  window.add("initial", window_setting(window->initial));
  window.add("interval", time_setting(window->interval, kShortestPause));
  window.add("shrink_after", time_setting(window->shrink_after));
#endif
}

bool DecorationSettings::has(const std::string& name) const {
  return find_decoration(list_, name) != list_.end();
}

// The built-in decorations come in their usual order, and then the program's own classes.
std::string DecorationSettings::choose() {
  if (choice_.with.empty() && choice_.without.empty()) return {};
  if (const auto chosen = choose_decorations(choice_); !chosen.ok())
    return std::string(chosen.status().message());
  DecorationList result;
  DecorationList built = *choose_decorations({.with = "all"});
  for (std::unique_ptr<Decoration>& each : built) {
    const std::string_view name = each->name();
    const auto own = find_decoration(list_, name);
    const bool is_own = own != list_.end();
    const bool is_left_out = names(choice_.without, name) || names(choice_.without, "all");
    const bool is_chosen =
        names(choice_.with, name) || (!is_left_out && (is_own || names(choice_.with, "all")));
    if (is_own) each = std::move(*own);
    if (is_chosen) result.push_back(std::move(each));
  }
  for (std::unique_ptr<Decoration>& own : list_) {
    if (own != nullptr) result.push_back(std::move(own));
  }
  list_ = std::move(result);
  return {};
}

std::string DecorationSettings::finish() {
  if (std::string why = choose(); !why.empty()) return why;
  const auto is_idle = [this](const auto& key) {
    return settings_.is_given(key.first) && !has(key.second) &&
           !names(choice_.without, key.second) && !names(choice_.without, "all");
  };
  if (const auto idle = std::ranges::find_if(keys_, is_idle); idle != keys_.end())
    return idle->first + " has no effect: add " + idle->second + " to decorations.with";
  if (settings_.only_checks() && has("membership") && settings_.get("found_by_quorum") == "true")
    return "found_by_quorum needs fixed members, but this program can change them";
  for (const std::function<void()>& set : option_setters_) set();
  return {};
}

}  // namespace synod::config_detail
