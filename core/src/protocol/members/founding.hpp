// How a cluster begins (H21): an empty journal never votes by itself.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <synod/message.hpp>

#include "protocol/members/cluster_search.hpp"
#include "protocol/members/founders_vote.hpp"
#include "protocol/members/founding_command.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Runs while the node knows no cluster. Once enough founders reach each other, they vote on the
// genesis map, which names their incarnations (FoundersVote). Or the node finds an existing cluster
// (ClusterSearch). If the map names another incarnation of this node, the node has lost its memory,
// and the log must admit it like a new member.
//
// With Found::kOnCommand a node bids only while a command is in force, and votes only for such a
// bid. That bid names the incarnations in its GenesisPrepare, so a late copy of it means nothing to
// an empty directory.
class Founding {
 public:
  explicit Founding(Shared& shared);

  // The map, once it is complete.
  [[nodiscard]] const GenesisMap* complete_map() const { return map_ ? &*map_ : nullptr; }
  void restore(const GenesisRecord& record) { map_ = record.map; }
  void restore(const GenesisVoteRecord& record) { vote_.restore(record); }
  // This memory takes the place of a damaged one: it never founds a cluster, it finds one.
  // Otherwise founders that are all damaged would begin anew, without what they acknowledged.
  void replaces_a_memory() { is_replacement_ = true; }
  [[nodiscard]] bool is_replacement() const { return is_replacement_; }
  // After the replay: how the options contradict the journal; empty if they do not.
  [[nodiscard]] std::string contradiction() const;

  void start();
  void on(const FoundCluster& command);
  // Whether a bid of this process has completed the map.
  [[nodiscard]] bool has_won() const { return has_won_; }
  // A member of some cluster calls this node, and takes it for another member.
  void called_by(const Speaker& speaker);
  // Requires, of all of these: the map is not complete.
  void on(const Speaker& speaker, const GenesisNote& note);
  void on(const Speaker& speaker, const GenesisPrepare& prepare);
  void on(const Speaker& speaker, const GenesisPropose& propose);
  // Takes an answer to this node's bid: a GenesisPromise, GenesisAcceptance or GenesisConflict.
  template <class Answer>
  void on(const Speaker& speaker, const Answer& answer) {
    if (voter(speaker) != nullptr) vote_.on(speaker.id, answer);
    consider();
  }
  void written(std::uint64_t sequence);
  void tick();
  [[nodiscard]] Timestamp deadline() const;
  // A map that came by a snapshot.
  void adopt(const GenesisMap& map);
  // Records the state of the founding for a checkpoint.
  void write_anew();
  // Tells the operator which founders this node waits for, or which have other options.
  [[nodiscard]] std::string detail() const;
  // How a founder violated the protocol; empty if none did.
  [[nodiscard]] const std::string& violation() const { return violation_; }

 private:
  struct Founder {
    Member member;
    Incarnation incarnation;       // The last one that was heard; 0: none.
    bool differs = false;          // It does not vote on the same terms.
    Timestamp objects_until = {};  // It has lately said that it founds no cluster.
  };

  [[nodiscard]] Founder* find(NodeId id);
  [[nodiscard]] bool votes_on_the_map(NodeId id) const;
  // Whether `map` names the memories of enough founders for this node's options.
  [[nodiscard]] bool names_enough(const GenesisMap& map) const;
  [[nodiscard]] bool may_found() const;
  [[nodiscard]] bool may_vote() const;
  [[nodiscard]] bool may_bid() const;
  // Returns the speaker if this node may vote with it, or null. Notes the speaker's incarnation.
  [[nodiscard]] Founder* voter(const Speaker& speaker);
  [[nodiscard]] bool takes_bid(const Speaker& speaker, const CoordNum& coord,
                               const GenesisMap& map);
  void lower_own_bid(Version heard);
  [[nodiscard]] bool names_versions() const;
  // Another founder's note names this version as its newest.
  void allow_for(Version named);
  void hear_of_a_cluster(const Speaker& speaker, const GenesisNote& note);
  void complete(GenesisMap map);
  // As complete(), for a map that this node has helped to decide.
  void complete_founding(GenesisMap map);
  [[nodiscard]] bool needs_command() const {
    return shared_.options.found != Found::kAutomatically;
  }
  // Why no command can succeed; empty if one can.
  [[nodiscard]] std::string refusal() const;
  void watch_command();
  // The founders that are silent or have other options; empty if there are none.
  [[nodiscard]] std::string obstacle() const;
  [[nodiscard]] std::string wait_for_command() const;
  void consider();
  void tell(std::vector<NodeId> to, bool answer_wanted);
  [[nodiscard]] GenesisMap gathered() const;
  [[nodiscard]] GenesisMap proposal() const;
  [[nodiscard]] GenesisMap terms() const;
  [[nodiscard]] std::vector<NodeId> others() const;

  Shared& shared_;
  std::vector<Founder> founders_;  // By ascending id.
  std::vector<NodeId> callers_;    // In no list of this node's.
  std::optional<GenesisMap> map_;  // Complete.
  FoundersVote vote_;
  ClusterSearch search_;
  FoundingCommand command_;
  bool was_commanded_ = false;  // The last bid that this node made or answered.
  NodeId bids_by_itself_;       // A founder whose bid this node has ignored; 0: none.
  bool has_won_ = false;
  bool is_replacement_ = false;
  bool ready_ = false;  // This node has heard enough founders to bid.
  Timestamp listens_until_;
  Timestamp ask_at_;
  std::uint32_t attempts_ = 0;
  std::string violation_;
  std::optional<Version>
      lowered_to_;  // The oldest version in a bid, if it is below this program's.

  SYNOD_RECORDED(has_won_, founders_, callers_, map_, vote_, search_, is_replacement_, ready_,
                 listens_until_, ask_at_, attempts_, violation_, lowered_to_, command_,
                 was_commanded_, bids_by_itself_);
};

}  // namespace synod::protocol
