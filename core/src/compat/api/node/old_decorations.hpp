// Shows entries to decorations and voters as release 0.1 did, and keeps the ids that decorations
// choose (ADR 56).
#pragma once

#include <map>
#include <memory>
#include <optional>

#include <synod/compat/labeller.hpp>
#include <synod/decoration.hpp>

namespace synod::compat {

// One for all decorations of a node. It must outlive their appends. Every entry of the state that
// passes a hook of 0.1 gets a label, because the hook may forward it.
class OldDecorations {
 public:
  // Without a labeller, no entry gets a label.
  explicit OldDecorations(const Labeller* labeller)
      : labeller_(labeller), hides_labels_(labeller != nullptr && labeller->may_be_old()) {}
  OldDecorations(const OldDecorations&) = delete;
  OldDecorations& operator=(const OldDecorations&) = delete;

  // Offers the append to the hook that may change it, or take its `done`. The request keeps its id
  // and its label, and always has a `done` afterwards if it had one before.
  // `may_have_happened`: an earlier attempt may take effect.
  [[nodiscard]] AppendVerdict offer(Decoration& decoration, DecorationContext& context,
                                    AppendRequest& request, bool may_have_happened);
  // For an append of a decoration. If that has chosen the entry's id, moves it into a label; the
  // node then numbers the entry like any other. An entry that a hook took stays the same entry.
  void adopt(AppendRequest& request);

  // The voter sees each entry with its own id, and without a label.
  [[nodiscard]] std::unique_ptr<Voter> hide_labels_from(std::unique_ptr<Voter> voter) const;
  // Empty unless the event is an Applied with a label to hide.
  [[nodiscard]] std::optional<Event> without_label(const Event& event) const;
  [[nodiscard]] bool hides_labels() const { return hides_labels_; }

 private:
  struct Relay;
  struct Loan {
    Entry original;
    Entry shown;
  };
  using Loans = std::multimap<EntryId, Loan>;  // By the id that the hook saw.

  [[nodiscard]] static AppendDone done_for_hook(std::shared_ptr<Relay> relay,
                                                DecorationContext& context, const EntryId& id);
  [[nodiscard]] AppendDone done_if_taken(std::shared_ptr<Relay> relay, Loans::iterator loan,
                                         bool may_have_happened);
  [[nodiscard]] AppendDone done_if_labelled(AppendDone done, const Label& label,
                                            bool may_be_elsewhere) const;
  [[nodiscard]] std::optional<Unlabelled> unlabelled(const Entry& entry) const;
  [[nodiscard]] bool has_chosen_id(const AppendRequest& request) const;
  void set_label(Entry& entry, const Label& label) const;

  const Labeller* labeller_;
  bool hides_labels_;
  Loans loans_;
};

}  // namespace synod::compat
