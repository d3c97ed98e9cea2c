// Writes the values inside a replica, reads them back, or takes their digest. One function for each
// type does all three, so they cannot disagree.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <type_traits>

#include <synod/replica.hpp>

#include "protocol/recording/members_of.hpp"
#include "protocol/snapshots/snapshot_saver.hpp"
#include "protocol/values/advice.hpp"

namespace synod::protocol {

class LogBelowStore;
class StreamStager;
class TapedApplication;

// Unlike FieldWriter, it keeps every value exactly, and only the same release can read its bytes.
// Only a tape that reads changes its arguments.
class Tape {
 public:
  Tape() = default;  // Takes a digest, which covers only the length and the start of a payload.
  explicit Tape(Bytes& out) : out_(&out) {}
  // The values that point to a state machine will point to `application`.
  Tape(ByteReader& in, TapedApplication& application) : in_(&in), application_(&application) {}

  template <class... Values>
  void operator()(Values&... values) {
    (pass(values), ...);
  }
  // These return their argument, or else the value that they read.
  std::uint64_t number(std::uint64_t value);
  bool flag(bool value) { return number(value) != 0; }

  // Whether the tape has left out a value for its size, since the last call. Its bytes are then
  // useless.
  [[nodiscard]] bool take_overflow() { return std::exchange(has_overflowed_, false); }
  [[nodiscard]] bool reads() const { return in_ != nullptr; }
  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  // Releases the shared objects that the tape has seen. The writer and the reader must agree on
  // when.
  void forget_shared() { shared_.clear(); }

 private:
  static constexpr std::size_t kValueBytesMax = 16u << 20;

  std::size_t count(std::size_t value);
  std::span<const std::byte> bytes(std::span<const std::byte> value);
  void plain(std::span<std::byte> object);
  template <class Value, class Integer>
  void as_number(Value& value, Integer integer) {
    const std::uint64_t passed = number(static_cast<std::uint64_t>(integer));
    if (reads()) value = static_cast<Value>(passed);
  }

  template <class Value>
  [[gnu::noinline]] void pass(Value& value) {
    if constexpr (requires { value.record_on(*this); }) {
      value.record_on(*this);
    } else if constexpr (std::is_integral_v<Value> || std::is_enum_v<Value>) {
      as_number(value, value);
    } else if constexpr (requires { value.resize(0); }) {
      const std::size_t size = count(value.size());
      if (reads()) value = Value(size);
      for (auto&& item : value) pass(item);
    } else if constexpr (std::ranges::range<Value>) {
      for (auto& item : value) pass(item);
    } else {
      static_assert(std::is_aggregate_v<Value>, "give the class a SYNOD_RECORDED");
      visit_members(value, *this);
    }
  }
  template <class Tag>
  void pass(Number<Tag>& value) {
    as_number(value, value.value());
  }
  void pass(ClusterId& value) { as_number(value, value.value()); }
  void pass(Timestamp& value) { as_number(value, value.microseconds()); }
  void pass(Duration& value) { as_number(value, value.count()); }
  void pass(OriginId& value) { (*this)(value.round, value.key); }
  void pass(EntryId& id) { (*this)(id.origin, id.number); }
  void pass(SavedSnapshot& saved) { (*this)(saved.round, saved.size, saved.is_stub); }
  void pass(PlacedRun& run) { (*this)(run.first, run.coord, run.entries); }
  void pass(SnapshotName& name) { (*this)(name.round, name.size, name.is_stub, name.checksum); }
  void pass(std::vector<bool>::reference& bit) { bit = flag(bit); }
  void pass(std::string& text);
  void pass(Bytes& value);
  void pass(Payload& payload);
  void pass(EntryRun& run);
  void pass(ReplicaOptions& options);
  void pass(Output& /*empty_between_turns*/) {}
  void pass(std::vector<AppliedRun>& /*empty_between_turns*/) {}
  void pass(std::optional<LogBelowStore>& /*empty_after_the_start*/) {}
  void pass(StreamStager*& /*set_by_the_constructor*/) {}
  void pass(StateMachine*& state);
  void pass(const StateMachine*& state);
  void pass(std::unique_ptr<FrozenState>& pieces);
  void pass(std::optional<SnapshotLoader>& loader);
  void pass(std::optional<SnapshotSections>& sections) { pass_optional(sections, 0u); }

  template <class Value>
  void pass(std::optional<Value>& value) {
    pass_optional(value);
  }
  template <class Value, class... Blank>
  void pass_optional(std::optional<Value>& value, Blank&&... blank) {
    if (!flag(value.has_value())) return reads() ? value.reset() : void();
    pass(reads() ? value.emplace(Value(blank...)) : *value);
  }
  template <class Key>
  void pass(std::set<Key>& keys) {
    std::vector<Key> listed(keys.begin(), keys.end());
    pass(listed);
    if (reads()) keys = {listed.begin(), listed.end()};
  }
  template <class Key, class Value>
  void pass(std::map<Key, Value>& map) {
    std::vector<Key> keys;
    for (const auto& each : map) keys.push_back(each.first);
    pass(keys);
    if (reads()) map.clear();
    for (const Key& key : keys) pass(map[key]);
  }
  template <class Kinds>
  void pass(OneOf<Kinds>& value) {
    pass(static_cast<typename Kinds::List&>(value));
  }
  template <class... Kinds>
  void pass(std::variant<Kinds...>& value) {
    std::uint64_t kind = number(value.index());
    if (reads()) ((kind-- == 0 ? void(value.template emplace<Kinds>()) : void()), ...);
    std::visit(*this, value);
  }
  // The replica compares some of these by address, so each object is on the tape once.
  template <class Value>
  void pass(std::shared_ptr<const Value>& value) {
    if (!flag(value != nullptr)) return reads() ? value.reset() : void();
    const std::uint64_t place =
        number(std::find(shared_.begin(), shared_.end(), value) - shared_.begin());
    if (place < shared_.size()) {
      if (reads()) value = std::static_pointer_cast<const Value>(shared_[place]);
      return;
    }
    if (reads()) value = std::make_shared<Value>();
    shared_.push_back(value);
    pass(const_cast<Value&>(*value));
  }

  Bytes* out_ = nullptr;
  ByteReader* in_ = nullptr;
  TapedApplication* application_ = nullptr;
  bool has_overflowed_ = false;
  std::uint64_t digest_ = 0;
  std::vector<std::shared_ptr<const void>> shared_;
};

}  // namespace synod::protocol
