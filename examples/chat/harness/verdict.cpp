#include "chat/harness/verdict.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include <absl/strings/str_cat.h>

namespace chat {
namespace {

using absl::StrCat;

bool has_list(const Record& record) { return record.is_get() && record.result == Result::kDone; }
bool has_slot(const Record& record) { return record.is_put() && record.result == Result::kDone; }

// The answer proves that the log had at least this length.
std::uint64_t proven_length(const Record& record) {
  return has_slot(record) ? record.slot : has_list(record) ? record.messages.size() : 0;
}

std::string name_of(const Record& record) {
  return StrCat(record.is_put() ? "the put of " + excerpt(record.message) : "a get", " at server ",
                record.id.value_or(0));
}

const Record& longest_get(const History& history) {
  static const Record kNone;
  const Record* longest = &kNone;
  for (const Record& record : history) {
    if (has_list(record) && record.messages.size() > longest->messages.size()) longest = &record;
  }
  return *longest;
}

// The longest list is the log. Answers carry slots, so the checks need not search for an order.
class Judge {
 public:
  explicit Judge(const History& history) : history_(history), longest_(longest_get(history)) {
    for (const Record& record : history) {
      proven_[record.end] = std::max(proven_[record.end], proven_length(record));
    }
    std::uint64_t length = 0;
    for (auto& [end, proven] : proven_) proven = length = std::max(length, proven);
  }

  std::string violation() {
    for (const Record& record : history_) {
      const std::string wrong = has_list(record)   ? check_get(record)
                                : has_slot(record) ? check_put(record)
                                                   : "";
      if (!wrong.empty()) return wrong;
    }
    return check_unacknowledged();
  }

 private:
  // The length that the answers before the record's start had proven.
  std::uint64_t length_before(const Record& record) const {
    const auto later = proven_.lower_bound(record.start);
    return later == proven_.begin() ? 0 : std::prev(later)->second;
  }

  std::string check_get(const Record& get) const {
    const auto [own, other] = std::ranges::mismatch(get.messages, longest_.messages);
    if (own != get.messages.end()) {
      return StrCat("the lists differ in slot ", own - get.messages.begin() + 1, ": server ",
                    get.id.value_or(0), " has ", excerpt(*own), ", server ",
                    longest_.id.value_or(0), " has ", excerpt(*other));
    }
    if (get.messages.size() >= length_before(get)) return {};
    return StrCat(name_of(get), " lacks slot ", length_before(get),
                  ", which an earlier answer had shown");
  }

  std::string check_put(const Record& put) {
    const std::string got = StrCat(name_of(put), " got slot ", put.slot);
    if (put.slot == 0) return got + ", but slots begin at 1";
    if (!acknowledged_.insert(put.slot).second) return got + ", and so did another put";
    if (put.slot <= length_before(put)) return got + ", which was filled before the put began";
    const Messages& log = longest_.messages;
    if (put.slot > log.size() || log[put.slot - 1] == put.message) return {};
    return got + ", but that slot holds " + excerpt(log[put.slot - 1]);
  }

  // Each other slot needs a put of its own whose acknowledgement never came. Among equal messages,
  // the put that began first fits the lowest slot best.
  std::string check_unacknowledged() const {
    std::multiset<std::pair<std::string, std::uint64_t>> open;  // With the length before each.
    for (const Record& record : history_) {
      const bool is_open = record.is_put() && record.result == Result::kUnknown;
      if (is_open) open.emplace(record.message, length_before(record));
    }
    for (std::uint64_t slot = 1; slot <= longest_.messages.size(); ++slot) {
      if (acknowledged_.contains(slot)) continue;
      const std::string& message = longest_.messages[slot - 1];
      const auto put = open.lower_bound({message, 0});
      const std::string holds = StrCat("slot ", slot, " holds ", excerpt(message));
      if (put == open.end() || put->first != message) {
        return holds + ", so the log has this message more often than it was put";
      }
      if (put->second >= slot) return holds + ", but the slot was filled before that put began";
      open.erase(put);
    }
    return {};
  }

  const History& history_;
  const Record& longest_;
  std::map<std::chrono::nanoseconds, std::uint64_t> proven_;  // The length, by the time.
  std::set<std::uint64_t> acknowledged_;                      // Slots.
};

std::string counted(std::int64_t count, const char* noun) {
  return StrCat(count, " ", noun, count == 1 ? "" : "s");
}

}  // namespace

std::string find_violation(const History& history) { return Judge(history).violation(); }

std::string summary_of(const History& history) {
  const auto is_own_get = [](const Record& record) { return record.is_get() && !record.is_probe; };
  return StrCat(counted(std::ranges::count_if(history, &Record::is_put), "put"), ", ",
                counted(std::ranges::count_if(history, is_own_get), "get"), ", one log of ",
                longest_get(history).messages.size());
}

}  // namespace chat
