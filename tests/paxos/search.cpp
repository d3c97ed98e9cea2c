#include "search.hpp"

#include <algorithm>
#include <deque>
#include <vector>

#include "words.hpp"
#include "world.hpp"

namespace synod::paxos_search {
namespace {

// The states in the order in which they were found, each with the one before it. The index keeps
// whole states apart, so no collision of hashes can hide one.
class Visited {
 public:
  void add(const State& state, Id parent) {
    Id& slot = slot_of(state);
    if (slot != kEmpty) return;
    slot = static_cast<Id>(visits_.size());
    visits_.push_back({state, parent});
    if (visits_.size() * 2 < index_.size()) return;
    index_.assign(index_.size() * 2, kEmpty);
    for (Id id = 0; id < visits_.size(); ++id) slot_of(visits_[id].state) = id;
  }

  [[nodiscard]] std::size_t size() const { return visits_.size(); }
  [[nodiscard]] const State& operator[](Id id) const { return visits_[id].state; }
  // The states on the way to `id`, without the first.
  [[nodiscard]] std::deque<State> way_to(Id id) const {
    std::deque<State> way;
    for (; id != 0; id = visits_[id].parent) way.push_front(visits_[id].state);
    return way;
  }

 private:
  struct Visit {
    State state;
    Id parent;
  };
  static constexpr Id kEmpty = ~Id{0};

  Id& slot_of(const State& state) {
    const auto& [a, b, c, d] = state.acceptors;
    for (std::size_t place = KeyHash()({a, b, c, d, packed(state.proposed)});; ++place) {
      Id& slot = index_[place & (index_.size() - 1)];
      if (slot == kEmpty || visits_[slot].state == state) return slot;
    }
  }

  std::deque<Visit> visits_;
  std::vector<Id> index_ = std::vector<Id>(1024, kEmpty);
};

// The search exchanges acceptors that are alike. In a story each must keep its name, so this plays
// the way again without exchanges.
std::string story_of(World& world, const std::deque<State>& way) {
  std::string story;
  std::vector<World::Move> moves;
  State state = world.start();
  for (std::size_t number = 1;; ++number) {
    const std::optional<std::string> fault = world.examine(state, moves);
    if (fault.has_value()) return words(story, "  FAULT: ", *fault, "\n");
    const auto move = std::ranges::find_if(moves, [&](const World::Move& each) {
      return number <= way.size() && world.canonical(each.next) == way[number - 1];
    });
    if (move == moves.end()) return words(story, "  FAULT: The rules favour some acceptor's id.\n");
    story += words(number < 10 ? "   " : "  ", number, ". ", world.tell(state, *move), "\n");
    state = move->next;
  }
}

}  // namespace

Outcome search(const Setup& setup) {
  World world(setup);
  Visited visited;
  visited.add(world.canonical(world.start()), 0);
  std::vector<World::Move> moves;
  for (Id id = 0; id < visited.size(); ++id) {
    if (world.examine(visited[id], moves).has_value()) {
      return {visited.size(), {}, story_of(world, visited.way_to(id))};
    }
    for (const World::Move& move : moves) visited.add(world.canonical(move.next), id);
  }
  return {visited.size(), world.sights(), std::nullopt};
}

}  // namespace synod::paxos_search
