// File: decorations/catch_up.hpp
//
// Helps a node that fell behind to catch up with the others quickly.
#pragma once

#include <map>
#include <vector>

#include <synod/decoration.hpp>

namespace synod {

// Fetches what the node missed in ranges of bounded size, several in flight, over different peers,
// each with a time-out. Where no peer has a range any more, the replica itself goes over to a
// snapshot as soon as a peer says so; this decoration then waits and goes on above it.
class CatchUp final : public Decoration {
 public:
  struct Options {
    std::uint64_t range_rounds = 1024;  // What one fetch asks for at the most.
    std::uint32_t in_flight_max = 4;    // Fetches without an answer.
    // A fetch without an answer is given to another peer after this.
    Duration timeout = std::chrono::milliseconds(500);
    // Rounds that may be missing for this long before anything is done: ordinary messages that
    // overtake each other close such gaps by themselves.
    Duration patience = std::chrono::milliseconds(50);
  };

  CatchUp() : CatchUp(Options{}) {}
  explicit CatchUp(Options options) : options_(options) {}

  [[nodiscard]] std::uint64_t fetches() const { return fetches_; }

  [[nodiscard]] std::string_view name() const override { return "catch_up"; }
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override { return due_; }
  void on_deadline(DecorationContext& context) override;

 private:
  struct Range {
    NodeId peer;
    RoundNum first;  // As it was asked for.
    RoundNum next;  // The lowest round of it that is not known to be here.
    RoundNum last;
    Timestamp expires;
    bool answered = false;
  };

  void on_committed(RoundNum round);
  void on_answer(NodeId peer);
  void wake(Timestamp at);
  void drop_finished(RoundNum applied, Timestamp now);
  [[nodiscard]] bool out_of_patience(RoundNum applied, RoundNum target, Timestamp now);
  void start_ranges(DecorationContext& context, const std::vector<PeerStatus>& peers,
                    RoundNum applied, RoundNum target);
  [[nodiscard]] const PeerStatus* choose(const std::vector<PeerStatus>& peers, RoundNum first);

  Options options_;
  std::vector<Range> ranges_;                  // By ascending rounds.
  std::map<NodeId, Timestamp> shunned_until_;  // Peers whose last fetch brought nothing.
  std::size_t turn_ = 0;                       // Whose turn it is to be asked.
  bool engaged_ = false;                       // Patience is over.
  Timestamp behind_since_ = Timestamp::max();
  RoundNum behind_target_;  // What was missing then.
  Timestamp due_ = Timestamp::max();
  std::uint64_t fetches_ = 0;
};

}  // namespace synod
