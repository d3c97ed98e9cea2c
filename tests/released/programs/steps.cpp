// A port of a program for 0.1 whose entries had their own ids, and whose state has a component.
//
//   program steps ADDRESS DIRECTORY WORD...   appends each number; `show` prints the state,
//                                             `snapshot` takes one, and `kill` ends the process
#include <algorithm>
#include <array>
#include <csignal>
#include <sstream>

#include <asio/thread_pool.hpp>
#include <asio/use_future.hpp>
#include <cereal/types/vector.hpp>
#include <synod/component.hpp>
#include <synod/hash.hpp>
#include <synod/node.hpp>

#include "programs.hpp"

namespace released {
namespace {

struct Step {
  std::uint64_t high = 0;  // The entries of 0.1 have their id in these two.
  std::uint64_t low = 0;
  std::int64_t by = 0;
  void serialize(auto& archive) { archive(high, low, by); }
};

// Counts the bytes of its entries.
class Marks final : public synod::Component {
 public:
  static constexpr synod::ComponentTag kTag = 7;

  [[nodiscard]] std::uint64_t count() const { return count_; }

  [[nodiscard]] synod::ComponentTag tag() const override { return kTag; }
  [[nodiscard]] bool apply(synod::RoundNum /*round*/, const synod::Payload& payload) override {
    count_ += payload.size();
    return true;
  }
  [[nodiscard]] synod::Payload save() const override {
    synod::Bytes bytes;
    if (count_ != 0) synod::ByteWriter(bytes).varint(count_);
    return synod::Payload::copy_of(bytes);
  }
  [[nodiscard]] bool load(const synod::Payload& saved) override {
    synod::ByteReader in(saved.bytes());
    count_ = in.varint();
    return in.done();
  }

 private:
  std::uint64_t count_ = 0;
};

// How many of some fixed ids come before this one.
std::int64_t rank_of(const synod::EntryId& id) {
  const std::array<synod::EntryId, 4> fixed = {{{{synod::RoundNum(0), 5}, 0},
                                                {{synod::RoundNum(0), 0xffff}, 2},
                                                {{synod::RoundNum(1), 0}, 3},
                                                {{synod::RoundNum(0x123456789abd), 0}, 0}}};
  return std::ranges::count_if(fixed, [&](const synod::EntryId& each) { return each < id; });
}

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
    if (step.high != 0 || step.low != 0)
      seen.push_back({step.by, rank_of(context.id), hash_of(context.id)});
    return sum += step.by;
  }
  void serialize(auto& archive) { archive(sum, seen); }
  auto components() { return std::tie(marks); }

  std::int64_t sum = 0;
  std::vector<Seen> seen;  // The entries that brought an id. With 0.1 itself, it stayed empty.
  Marks marks;
};

std::string text_of(const Steps& steps) {
  std::ostringstream out;
  out << "sum=" << steps.sum << " marks=" << steps.marks.count();
  for (const Seen& each : steps.seen) out << ' ' << each.by << ':' << each.rank << ':' << each.hash;
  return out.str();
}

}  // namespace

int run_steps(const Words& words) {
  asio::thread_pool pool(1);
  synod::Node<Steps> node(pool.get_executor(), only_node("steps", words[0]), synod::tcp(words[0]),
                          synod::journal(words.at(1)));
  must(node.async_start(asio::use_future).get());
  const auto read = [](const Steps& steps) { return text_of(steps); };
  for (const std::string& word : std::span(words).subspan(2)) {
    if (word == "kill") std::raise(SIGKILL);
    if (word == "show") {
      std::cout << must(node.async_read(synod::kLinearizable, read, asio::use_future).get()) << '\n'
                << std::flush;
      continue;
    }
    if (word == "snapshot") {
      must(node.async_take_snapshot(asio::use_future).get());
    } else {
      must(node.async_append(Step{.by = std::stoll(word)}, asio::use_future).get());
    }
  }
  must(node.async_shut_down(asio::use_future).get());
  return 0;
}

}  // namespace released
