// States as they were written for release 0.1, and how to append to them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <tuple>
#include <utility>

#include <cereal/types/map.hpp>
#include <cereal/types/utility.hpp>

#include <synod/request_options.hpp>
#include <synod/state.hpp>
#include <synod/status.hpp>

struct Step {
  synod::EntryId number;
  std::int64_t by = 0;

  [[nodiscard]] synod::EntryId id() const { return number; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(number.high, number.low, by);
  }
};

// A step by kGrow adds node 4, from the first round whose members are not settled.
struct Tally {
  using Entry = Step;
  using Outcome = std::int64_t;
  static constexpr std::int64_t kGrow = -1;
  static constexpr std::uint64_t kWindow = 8;

  Outcome apply(const synod::ApplyContext& context, const Step& step) {
    if (step.by == kGrow) grows_at = context.round.value() + kWindow;
    sum += step.by;
    has_seen_one_twice |= !results.emplace(std::pair(context.id.high, context.id.low), sum).second;
    return sum;
  }
  [[nodiscard]] std::optional<Outcome> repeat(const synod::EntryId& id) const {
    const auto found = results.find({id.high, id.low});
    return found != results.end() ? std::optional(found->second) : std::nullopt;
  }
  [[nodiscard]] std::uint64_t concurrency() const { return kWindow; }
  [[nodiscard]] std::shared_ptr<const synod::Cluster> cluster_at(synod::RoundNum round) const {
    if (grows_at == 0 || round.value() < grows_at) return nullptr;
    auto cluster = std::make_shared<synod::Cluster>();
    for (std::uint64_t id = 1; id <= 4; ++id) cluster->members.push_back({.id = synod::NodeId(id)});
    return cluster;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(sum, grows_at, has_seen_one_twice, results);
  }

  std::int64_t sum = 0;
  std::uint64_t grows_at = 0;
  bool has_seen_one_twice = false;
  std::map<std::pair<std::uint64_t, std::uint64_t>, std::int64_t> results;
};

struct Marks {
  static constexpr synod::ComponentTag kTag = 7;
  synod::ApplyResult apply(const synod::ApplyContext& /*context*/,
                           std::span<const std::byte> bytes) {
    count += bytes.size();
    return {};
  }
  void save(synod::ByteWriter& out) const { out.varint(count); }
  bool load(synod::ByteReader& in) {
    count = in.varint();
    return in.ok();
  }
  std::uint64_t count = 0;
};

struct Marked : Tally {
  auto components() { return std::tie(marks); }
  Marks marks;
};

inline synod::Payload payload_of(const Step& step) {
  synod::Bytes bytes;
  synod::write_value(step, bytes);
  return synod::Payload::copy_of(bytes);
}

inline synod::AppendOptions of_a_client(synod::RoundNum last_round = synod::RoundNum::max()) {
  synod::AppendOptions options;
  options.id_minted_here = false;
  options.last_round = last_round;
  return options;
}

template <class T>
std::pair<synod::AppendErrorKind, synod::Fate> failure_of(const absl::StatusOr<T>& result) {
  const synod::AppendError error = synod::append_error(result.status()).value();
  return {error.kind, error.fate};
}
