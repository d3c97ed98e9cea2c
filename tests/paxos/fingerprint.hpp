// Tells the states of the real classes apart, and gives each distinct value a small number.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <ranges>
#include <string>
#include <type_traits>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

#include <synod/message.hpp>

#include "protocol/recording/members_of.hpp"
#include "protocol/shared/electorate.hpp"
#include "protocol/shared/run_table.hpp"
#include "setup.hpp"

namespace synod::paxos_search {

// A tape for SYNOD_RECORDED, which lists every member of a class. So the search also sees a member
// that is added later. A fingerprint is no hash: different contents never have the same one.
class Fingerprint {
 public:
  template <class... Values>
  void operator()(const Values&... values) {
    (add(values), ...);
  }
  [[nodiscard]] static bool reads() { return false; }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  void add_number(std::uint64_t number) {
    for (; number >= 0x80; number >>= 7) text_.push_back(static_cast<char>(number | 0x80));
    text_.push_back(static_cast<char>(number));
  }

  template <class Value>
  void add(const Value& value) {
    if constexpr (std::is_integral_v<Value>) {
      add_number(static_cast<std::uint64_t>(value));
    } else if constexpr (requires { value[0].asked_for; } || requires { value[0].pages_seen; }) {
      add_in_any_order(value);
    } else if constexpr (std::ranges::range<Value>) {
      add_number(value.size());
      for (const auto& item : value) add(item);
    } else if constexpr (requires(Value& changeable) { changeable.record_on(*this); }) {
      const_cast<Value&>(value).record_on(*this);
    } else if constexpr (!std::is_empty_v<Value>) {
      protocol::visit_members(const_cast<Value&>(value), *this);
    }
  }
  // Phase1 and PromiseJoiner list the acceptors in the order of their first answers. They find them
  // by their ids, so that order decides no vote, and the search does not tell such lists apart.
  template <class Item>
  void add_in_any_order(const std::vector<Item>& items) {
    std::vector<std::string> texts;
    for (const Item& item : items) {
      Fingerprint part;
      part.add(item);
      texts.push_back(std::move(part.text_));
    }
    std::ranges::sort(texts);
    add(texts.size());
    for (const std::string& text : texts) text_ += text;
  }
  template <class Tag>
  void add(const Number<Tag>& number) {
    add_number(number.value());
  }
  template <class Value>
  void add(const std::optional<Value>& value) {
    add(value.has_value());
    if (value.has_value()) add(*value);
  }
  template <class... Kinds>
  void add(const std::variant<Kinds...>& value) {
    add(value.index());
    std::visit(*this, value);
  }

  // The search leaves the other fields of these values empty.
  void add(const Entry& entry) { add(entry.id.number); }
  void add(const PlacedEntry& placed) { (*this)(placed.round, placed.coord, placed.entry); }
  void add(const PlacedRun& run) { (*this)(run.first, run.coord, run.entries); }
  void add(const Acceptance& vote) { (*this)(vote.coord, vote.first, vote.count); }
  void add(const Promise& page) {
    (*this)(page.coord, page.round, page.speaks_from, page.page, page.pages, page.accepted,
            page.telling);
  }
  // An instance has at most one electorate that begins in a given round.
  void add(const protocol::ElectoratePtr& electorate) {
    add(electorate ? electorate->from() : RoundNum(0));
  }
  // The search trusts a table to be a map from rounds to entries, however it has cut them into
  // runs. The table's own tests check that.
  void add(const protocol::RunTable& table) {
    (*this)(table.first(), table.count());
    table.visit_from(table.first(), [&](RoundNum round, const Entry& entry) {
      (*this)(round, table.find(round)->coord, entry);
    });
  }

  std::string text_;
};

template <class... Values>
[[nodiscard]] std::string fingerprint_of(const Values&... values) {
  Fingerprint fingerprint;
  fingerprint(values...);
  return fingerprint.text();
}

using Id = std::uint32_t;

// Numbers the distinct values from 0, in the order in which they come. References stay valid.
template <class Value>
class Catalog {
 public:
  Id id_of(const Value& value) {
    const auto [place, is_new] = ids_.try_emplace(fingerprint_of(value), values_.size());
    if (is_new) values_.push_back(value);
    return place->second;
  }
  [[nodiscard]] const Value& operator[](Id id) const { return values_[id]; }

 private:
  std::unordered_map<std::string, Id> ids_;
  std::deque<Value> values_;
};

}  // namespace synod::paxos_search
