// File: unit/state/ledger.hpp
//
// A state machine for the tests: a sum, with everything that a state may have.
#pragma once

#include <cstdint>
#include <memory>
#include <stdexcept>
#include <string>
#include <tuple>
#include <variant>
#include <vector>

#include <cereal/types/string.hpp>
#include <cereal/types/vector.hpp>

#include <synod/detail/state_adapter.hpp>
#include <synod/fields.hpp>

namespace synod::test {

struct Payment {
  std::int64_t amount = 0;
  std::string note;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(amount, note);
  }
};

// The least that a state can be.
struct Sum {
  using Entry = Payment;
  using Outcome = std::int64_t;

  Outcome apply(const ApplyContext&, const Payment& payment) { return total += payment.amount; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(total);
  }

  std::int64_t total = 0;
};

// Counts the bytes that it is given.
template <ComponentTag Tag>
struct ByteCount final : Component {
  static constexpr ComponentTag kTag = Tag;

  ComponentTag tag() const override { return kTag; }
  bool apply(RoundNum round, const Payload& payload) override {
    if (payload.size() == 0) {
      throw std::runtime_error("nothing to count");
    }
    count += payload.size();
    last_round = round;
    return payload.text() != "too new";
  }
  Payload save() const override { return count == 0 ? Payload() : to_payload(count); }
  bool load(const Payload& saved) override { return from_bytes(saved.bytes(), count); }

  std::uint64_t count = 0;
  RoundNum last_round;
};

// Has everything, and misbehaves where a note asks for it.
struct Ledger {
  using Entry = Payment;
  using Outcome = std::string;

  std::variant<Outcome, Eject> apply(const ApplyContext& context, const Payment& payment) {
    if (payment.note == "throw") throw std::runtime_error("no such account");
    if (payment.note == "throw a number") throw 42;
    if (payment.note == "eject") return Eject{"too new for me"};
    if (payment.note == "poison skip") poison = "skip";
    if (payment.note == "poison cluster") poison = "cluster";
    if (payment.note == "poison concurrency") poison = "concurrency";
    if (payment.note == "poison digest") poison = "digest";
    if (payment.note == "poison save") poison = "save";
    total += payment.amount;
    rounds.push_back(context.round);
    outcomes.push_back(std::to_string(total));
    return std::to_string(total);
  }
  void skip(RoundNum round) {
    throw_if("skip");
    skipped.push_back(round);
  }
  std::shared_ptr<const Cluster> cluster() const {
    throw_if("cluster");
    return nullptr;
  }
  std::uint64_t concurrency() const {
    throw_if("concurrency");
    return 7;
  }
  std::uint64_t digest() const {
    throw_if("digest");
    return static_cast<std::uint64_t>(total) + 1;
  }
  auto components() { return std::tie(first, second); }

  template <class Archive>
  void save(Archive& archive) const {
    throw_if("save");
    archive(total, outcomes);
  }
  template <class Archive>
  void load(Archive& archive) {
    archive(total, outcomes);
  }

  void throw_if(const char* where) const {
    if (poison == where) throw std::runtime_error(poison);
  }

  std::int64_t total = 0;
  std::vector<std::string> outcomes;
  ByteCount<3> first;
  ByteCount<9> second;
  std::string poison;
  std::vector<RoundNum> rounds;
  std::vector<RoundNum> skipped;
};

// The row of this node in the table of origins.
inline constexpr RoundNum kOwn(1);
inline EntryId id_of(std::uint64_t number) { return {{kOwn, 0}, number}; }

inline Entry payment(std::uint64_t number, std::int64_t amount, std::string note = "") {
  Bytes bytes;
  if (!encode_value(Payment{amount, std::move(note)}, bytes)) {
    throw std::logic_error("the payment does not encode");
  }
  Entry entry;
  entry.id = id_of(number);
  entry.kind = EntryKind::kState;
  entry.payload = Payload::copy_of(bytes);
  return entry;
}

inline Entry component_entry(ComponentTag tag, std::string_view text) {
  Entry entry;
  entry.id = id_of(1000 + tag);
  entry.kind = EntryKind::kComponent;
  entry.tag = tag;
  entry.payload = Payload::copy_of(text);
  return entry;
}

}  // namespace synod::test
