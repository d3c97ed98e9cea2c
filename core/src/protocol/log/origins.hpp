// The table of origins, which makes repeated entries harmless (H13).
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/component.hpp>
#include <synod/detail/recorded.hpp>
#include <synod/entry.hpp>
#include <synod/fields.hpp>
#include <synod/origin.hpp>
#include <synod/state_machine.hpp>
#include <synod/types.hpp>

#include "protocol/log/keys.hpp"

namespace synod::protocol {

// By ascending number, within kOutcomeBytesMax. A client that pipelines releases one outcome with
// each entry, so a release moves no others.
class KeptOutcomes {
 public:
  // Does nothing if there is no room.
  void keep(std::uint64_t number, Payload outcome) {
    const std::size_t total = bytes() + outcome.size() + kOutcomeOverhead;
    if (total > kOutcomeBytesMax) return;
    bytes_ = total;
    if (released_ > outcomes_.size() / 2) compact();
    const auto after = std::ranges::upper_bound(outcomes_, number, {}, &Outcome::number);
    outcomes_.insert(after, {number, std::move(outcome)});
  }
  // Null if it is not kept. Valid until the next call of any method.
  [[nodiscard]] const Payload* find(std::uint64_t number) const {
    const std::span<const Outcome> all = kept();
    const auto found = std::ranges::lower_bound(all, number, {}, &Outcome::number);
    return found != all.end() && found->number == number ? &found->bytes : nullptr;
  }
  // Requires: keep() gets no such number afterwards.
  void release_below(std::uint64_t number) {
    for (; released_ < outcomes_.size() && outcomes_[released_].number < number; ++released_) {
      bytes_ = bytes() - outcomes_[released_].bytes.size() - kOutcomeOverhead;
      outcomes_[released_].bytes = {};
    }
  }
  // Checks the invariants of decoded outcomes.
  [[nodiscard]] bool is_sound() const {
    return bytes() <= kOutcomeBytesMax && std::ranges::is_sorted(kept(), {}, &Outcome::number);
  }

  static auto fields(auto& all) {
    all.compact();
    return std::tie(all.outcomes_);
  }
  friend bool operator==(const KeptOutcomes& a, const KeptOutcomes& b) {
    return std::ranges::equal(a.kept(), b.kept());
  }

 private:
  struct Outcome {
    std::uint64_t number = 0;
    Payload bytes;

    friend bool operator==(const Outcome&, const Outcome&) = default;
    static auto fields(auto& outcome) { return std::tie(outcome.number, outcome.bytes); }
  };

  [[nodiscard]] std::span<const Outcome> kept() const {
    return std::span(outcomes_).subspan(released_);
  }
  void compact() const {
    const auto released = static_cast<std::ptrdiff_t>(std::exchange(released_, 0));
    outcomes_.erase(outcomes_.begin(), outcomes_.begin() + released);
  }
  [[nodiscard]] std::size_t bytes() const {
    if (!bytes_.has_value()) {
      bytes_ = 0;
      for (const Outcome& each : kept()) *bytes_ += each.bytes.size() + kOutcomeOverhead;
    }
    return *bytes_;
  }

  mutable std::vector<Outcome> outcomes_;
  mutable std::size_t released_ = 0;          // So many at the front are no longer kept.
  mutable std::optional<std::size_t> bytes_;  // Once they were asked for.

  SYNOD_RECORDED(outcomes_, released_, bytes_);
};

struct OpenSessions {
  std::uint64_t count = 0;
  Duration shortest_timeout = Duration::max();  // Says how long a step of time may take.
};

// Part of the replicated state: the same on every node after the same round, and in every snapshot.
// It is bounded. At most half of the rows are sessions; session_to_replace() says which of them
// makes room for a new one. If a process needs a row and none is free, the
// process that was idle for longest loses its row. A row that would hold too much goes, too. This
// is safe at any time: an entry without a row has no effect, and its origin opens another row.
//
// In an ordered row, the entries that took effect are always those from 1 to some number, and they
// did so in this order (ADR 59).
//
// An entry that its row lets pass must also pass the table of keys, if it has a key.
class Origins {
  struct Row;

 public:
  // A session that was idle for so long makes room for another, whatever its time-out.
  static constexpr Duration kIdle = std::chrono::minutes(1);

  explicit Origins(std::uint64_t rows_max) : rows_max_(rows_max) {}

  // Applies `change`. A row that it opens belongs to `user`, unless that is empty. Requires, as
  // does admit(): `round` is above all earlier ones.
  void obey(RoundNum round, const OriginChange& change, std::string_view user = {});
  // Returns why `entry` has no effect in `round`. Otherwise records that it took effect.
  [[nodiscard]] std::optional<SkipReason> admit(RoundNum round, const Entry& entry);
  // Entries that admit() would let take effect, one after the other, until one fails by its key.
  class Admission {
   public:
    [[nodiscard]] std::size_t count() const { return count_; }
    [[nodiscard]] bool is_of_session() const { return is_of_session_; }

   private:
    friend class Origins;

    Row* row_ = nullptr;  // Null for an entry without an origin.
    std::size_t count_ = 0;
    bool is_of_session_ = false;
  };
  // Of the first of `entries`, and of those that follow it as the next numbers of its origin. It is
  // valid while only took_effect() and remember() change the table.
  [[nodiscard]] Admission admission_of(std::span<const Entry> entries);
  // Whether admit() would find no fault with the key of `entry`.
  [[nodiscard]] bool allows_key_of(const Entry& entry) const {
    return !entry.has_key() || !keys_.judge(entry, keys_max()).has_value();
  }
  // As admit(), for the next one or more entries of an admission, of which the last is in `round`.
  // Returns whether a session waits for the outcome of that one. Requires: an entry with a key
  // comes alone, and allows_key_of() it.
  [[nodiscard]] bool took_effect(const Admission& admission, RoundNum round,
                                 std::span<const Entry> entries);
  // As admit(), for an entry in a void round: closes its number instead.
  void refuse(RoundNum round, const Entry& entry);
  // So much time has passed since round `began`, which brought the step before (log_time.hpp): ends
  // the sessions that were not used for their time-out.
  void pass(RoundNum began, Duration passed, Duration overlap = Duration::zero());
  [[nodiscard]] const OpenSessions& sessions() const;

  // Whether `origin` is a client's session. The table keeps outcomes only for sessions.
  [[nodiscard]] bool is_session(const OriginId& origin) const;
  // Whether `origin` is a process of a node.
  [[nodiscard]] bool is_process(const OriginId& origin) const;
  // Keeps the outcome of an entry that took effect, if the row has room for it.
  void keep_outcome(const EntryId& id, Payload outcome);
  // For the entry that has just taken effect: keeps its print in its session, and its outcome with
  // its key. No verdict depends on either. `format` is the cluster's.
  void remember(const Entry& entry, std::optional<std::span<const std::byte>> outcome,
                std::uint8_t format);
  [[nodiscard]] Recollection recall(const Entry& entry) const;
  // Null if the table did not keep the outcome.
  [[nodiscard]] const Payload* outcome_of(const EntryId& id) const;

  // The row that `user` has opened with `nonce`; empty if there is none.
  [[nodiscard]] std::optional<OriginId> find(std::uint64_t nonce, std::string_view user = {}) const;
  // Empty if the row belongs to no user, or is gone.
  [[nodiscard]] std::string_view user_of(const OriginId& origin) const;
  // Requires: the round that names the entry's origin is applied.
  [[nodiscard]] EntryFate fate_of(const EntryId& id) const;
  [[nodiscard]] std::size_t size() const { return rows_.size(); }

  // fields() leaves the keys out, because older formats have none.
  [[nodiscard]] const Keys& keys() const { return keys_; }
  [[nodiscard]] Keys& keys() { return keys_; }
  // The room for the keys of each kind. It follows from the founding, so all nodes have the same.
  [[nodiscard]] std::uint64_t keys_max() const {
    return kKeysForEachRow * std::clamp<std::uint64_t>(rows_max_, 1, 32'768);
  }

  // Checks the invariants of a decoded table.
  [[nodiscard]] bool is_sound() const;

  // For a database: the rounds that name the rows, ascending, and the bytes of one; none if there
  // is no such row. add_row() takes them in that order, and is false if they do not decode.
  [[nodiscard]] std::uint64_t rows_max() const { return rows_max_; }
  [[nodiscard]] std::vector<RoundNum> rounds() const;
  [[nodiscard]] Payload bytes_of_row(RoundNum round) const;
  [[nodiscard]] bool add_row(const Payload& bytes);
  // A step of time changes only the countdowns of the sessions, so a database keeps these apart.
  // restore() ignores the countdown of a session that is gone, or was used since.
  struct Silence {
    RoundNum session;
    Countdown idle;

    static auto fields(auto& m) { return std::tie(m.session, m.idle); }
  };
  [[nodiscard]] std::vector<Silence> silences() const;
  void restore(const Silence& silence);

  static auto fields(auto& table) { return std::tie(table.rows_max_, table.rows_); }
  friend bool operator==(const Origins& a, const Origins& b) {
    return a.rows_max_ == b.rows_max_ && a.rows_ == b.rows_ && a.keys_ == b.keys_;
  }

 private:
  static constexpr std::uint64_t kKeysForEachRow = 512;

  // Which entry took effect with a number of a session.
  struct Print {
    std::uint64_t number = 0;
    std::uint32_t content = 0;

    friend bool operator==(const Print&, const Print&) = default;
    static auto fields(auto& print) { return std::tie(print.number, print.content); }
  };
  // Consecutive numbers that all took effect, or were all closed.
  struct Run {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    bool happened = false;

    friend bool operator==(const Run&, const Run&) = default;
    static auto fields(auto& run) { return std::tie(run.first, run.last, run.happened); }
  };
  struct Row {
    PrefixedText user;
    OriginId name;  // Its round is never zero.
    std::uint64_t nonce = 0;
    // Since the origin's last entry. A process has the time-out zero.
    Countdown idle;
    PrefixedList<Print> prints;  // By ascending number. Some at the front may be released.
    std::uint64_t low = 1;       // All lower numbers are released.
    std::vector<Run> runs;       // From `low` on, ascending, as few as possible.
    KeptOutcomes outcomes;

    // Null if `number` is in no run.
    [[nodiscard]] const Run* find(std::uint64_t number) const;
    // Requires: `number` is in no run.
    void add(std::uint64_t number, bool happened);
    void add_apart(std::uint64_t number, bool happened);
    void release_below(std::uint64_t number);
    void keep_print(const Entry& entry);
    // Whether the row knows that the number of `entry` belongs to another one.
    [[nodiscard]] bool has_another(const Entry& entry) const;
    [[nodiscard]] bool is_session() const { return idle.timeout > Duration::zero(); }
    [[nodiscard]] bool is_ordered() const { return name.key != key_of_row(nonce, false); }
    // These two are for an ordered row. The number that may take effect next.
    [[nodiscard]] std::uint64_t next() const;
    // Whether `number` or an earlier one is closed.
    [[nodiscard]] bool is_cut_off(std::uint64_t number) const;

    // Why the entry of that number has no effect now, if so.
    [[nodiscard]] std::optional<SkipReason> judge(std::uint64_t number) const;

    static auto fields(auto& row) {
      return std::tie(row.user, row.name, row.nonce, row.idle, row.prints, row.low, row.runs,
                      row.outcomes);
    }
    friend bool operator==(const Row& a, const Row& b) { return fields(a) == fields(b); }
  };

  [[nodiscard]] Row* row(const OriginId& name);
  [[nodiscard]] const Row* row(const OriginId& name) const;
  void open(RoundNum round, const OpenOrigin& open, bool is_ordered, std::string_view user);
  [[nodiscard]] bool make_room(bool for_session, std::string_view user);
  [[nodiscard]] const Row* session_to_replace(std::string_view user) const;
  [[nodiscard]] std::uint64_t sessions_max() const {
    return std::max<std::uint64_t>(rows_max_ / 2, 1);
  }
  // What each entry does to its row, whether or not it takes effect. False if the row has ended.
  [[nodiscard]] bool use(Row& origin, RoundNum round, const Entry& entry);
  // The verdict on the key of an entry whose number is free. `origin` may be null.
  [[nodiscard]] std::optional<SkipReason> admit_key(Row* origin, const Entry& entry);
  void close(const EntryId& id);
  void erase(const OriginId& name);

  std::uint64_t rows_max_;
  std::vector<Row> rows_;                         // By ascending round.
  mutable std::optional<OpenSessions> sessions_;  // Until a row comes or goes.
  Keys keys_;

  SYNOD_RECORDED(rows_max_, rows_, sessions_, keys_);
};

}  // namespace synod::protocol
