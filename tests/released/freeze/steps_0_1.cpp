// A program for Synod 0.1. It compiles with 0.1 (-DWITH_0_1) and with 0.4.
//
//   steps_0_1 ADDRESS DIRECTORY WORD...
//
// BY appends a step with a new id, and BY@HIGH:LOW one with that id. `expired` appends a step whose
// last round is too far ahead. mark@HIGH:LOW appends three bytes for the component. `show` prints
// the state, `snapshot` takes one, and `kill` ends the process.
#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <future>
#include <iostream>
#include <sstream>

#include <asio.hpp>
#include <cereal/types/vector.hpp>
#include <synod/decoration.hpp>
#include <synod/hash.hpp>
#include <synod/node.hpp>

struct Step {
  synod::EntryId number;
  std::int64_t by = 0;
  synod::EntryId id() const { return number; }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(number.high, number.low, by);
  }
};

struct Marks {
  static constexpr synod::ComponentTag kTag = 7;
  synod::ApplyResult apply(const synod::ApplyContext&, std::span<const std::byte> bytes) {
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

#ifndef WITH_0_1
// How many of some fixed ids come before this one.
std::int64_t rank_of(const synod::EntryId& id) {
  const std::array<synod::EntryId, 4> fixed = {{{{synod::RoundNum(0), 5}, 0},
                                                {{synod::RoundNum(0), 0xffff}, 2},
                                                {{synod::RoundNum(1), 0}, 3},
                                                {{synod::RoundNum(0x123456789abd), 0}, 0}}};
  return std::ranges::count_if(fixed, [&](const synod::EntryId& each) { return each < id; });
}
#endif

struct Seen {
  std::int64_t by = 0;
  std::int64_t rank = 0;
  std::uint64_t hash = 0;
  void serialize(auto& archive) { archive(by, rank, hash); }
};

struct Steps {
  using Entry = Step;
  using Outcome = std::int64_t;
  Outcome apply(const synod::ApplyContext& context, const Step& step) {
#ifndef WITH_0_1
    if (step.number.high != 0 || step.number.low != 0)
      seen.push_back({step.by, rank_of(context.id), hash_of(context.id)});
#endif
    return sum += step.by;
  }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(sum, seen);
  }
  auto components() { return std::tie(marks); }

  std::int64_t sum = 0;
  std::vector<Seen> seen;
  Marks marks;
};

struct Marker final : synod::Decoration {
  std::string_view name() const override { return "marker"; }
  void on_start(synod::DecorationContext& given) override { context = &given; }
  synod::DecorationContext* context = nullptr;
};

int main(int count, char** words) {
  asio::thread_pool pool(1);
  synod::NodeOptions options;
  options.id = synod::NodeId(1);
  options.cluster = "steps";
  options.members = {{.id = synod::NodeId(1), .address = words[1]}};
  options.found_alone = true;
  synod::Node<Steps> node(pool.get_executor(), std::move(options), synod::tcp(words[1]),
                          synod::journal(words[2]));
  Marker& marker = node.decorate<Marker>();
  std::cerr << "start " << node.async_start(asio::use_future).get() << '\n';
  for (int at = 3; at < count; ++at) {
    const std::string word = words[at];
    synod::EntryId id;
    if (const auto sign = word.find('@'); sign != std::string::npos) {
      unsigned long high = 0, low = 0;
      std::sscanf(word.c_str() + sign, "@%lx:%lx", &high, &low);
      id = {.high = high, .low = low};
    }
    absl::Status status;
    if (word == "kill") {
      std::raise(SIGKILL);
    } else if (word == "show") {
      const auto read = [](const Steps& steps) {
        std::ostringstream out;
        out << "sum=" << steps.sum << " marks=" << steps.marks.count;
        for (const Seen& each : steps.seen)
          out << ' ' << each.by << ':' << each.rank << ':' << each.hash;
        return out.str();
      };
      std::cout << node.async_read(synod::kLinearizable, read, asio::use_future).get().value()
                << std::endl;
    } else if (word == "snapshot") {
      status = node.async_take_snapshot(asio::use_future).get().status();
    } else if (word.starts_with("mark")) {
      std::promise<absl::Status> done;
      asio::post(node.get_executor(), [&] {
        synod::AppendRequest request;
        request.entry = {.id = id,
                         .kind = synod::EntryKind::kComponent,
                         .tag = Marks::kTag,
                         .payload = synod::Payload::copy_of(synod::Bytes(3))};
        request.id_minted_here = false;
        request.done = [&](auto receipt) { done.set_value(receipt.status()); };
        marker.context->append(std::move(request));
        node.async_status([](auto) {});
      });
      status = done.get_future().get();
    } else {
      synod::AppendOptions how;
      how.id_minted_here = id.is_nil();
      if (word.starts_with("expired")) how.last_round = synod::RoundNum(100'000'000);
      const Step step{id, word.starts_with("expired") ? 1'000'000 : std::stoll(word)};
      status = node.async_append(step, how, asio::use_future).get().status();
    }
    std::cerr << word << ' ' << status
              << " applied=" << node.async_status(asio::use_future).get().applied.value() << '\n';
  }
  return node.async_shut_down(asio::use_future).get().ok() ? 0 : 1;
}
