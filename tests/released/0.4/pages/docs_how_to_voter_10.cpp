#line 10 "docs/how-to/voter.md"
#include <synod/node_options.hpp>
#include <synod/state_voter.hpp>

struct Stock {
  using Entry = std::int64_t;
  using Outcome = void;
  void apply(const synod::ApplyContext&, Entry change) { items += change; }
  void serialize(auto& archive) { archive(items); }
  std::int64_t items = 0;
};

// After the state come the types of the reasons: for a yes, for a refused entry, for a refused candidate.
struct Cautious : synod::StateVoter<Stock, synod::Silence, std::int64_t> {
  ProposalAnswer judge_entry(const synod::Proposal&, const std::int64_t& change, const Stock* stock) override {
    if (stock == nullptr || stock->items + change >= 0) return ProposalAnswer::yes();
    return ProposalAnswer::no(stock->items);
  }
};

void add_voter(synod::NodeOptions& options) { options.voter = std::make_unique<Cautious>(); }
