// File: delegation_implementation.hpp
//
// The inside of Delegation. delegation.cpp holds what both sides share, delegation_origin.cpp the
// side that was asked to append, delegation_server.cpp the side that does it for others.
#pragma once

#include <list>
#include <map>
#include <set>
#include <vector>

#include <synod/decorations/delegation.hpp>

#include "delegation_note.hpp"
#include "dissent.hpp"
#include "read_detour.hpp"

namespace synod {

class Delegation::Implementation {
 public:
  explicit Implementation(Options options) { set_options(options); }
  [[nodiscard]] const Options& options() const { return options_; }
  void set_options(Options options) {
    options_ = options;
    options_.resend_after = std::max<Duration>(options.resend_after, std::chrono::milliseconds(1));
    reads_.set_patience(options_.resend_after);
  }

  void start(DecorationContext& context);
  void on_event(const Event& event);
  void on_message(NodeId from, std::span<const std::byte> bytes);
  [[nodiscard]] Timestamp deadline() const;
  void on_deadline();
  AppendVerdict on_append(const AppendRequest& request);
  ReadVerdict on_read(ReadRequest& request);
  void shut_down();
  [[nodiscard]] bool ignores_entries(EntryStage stage) const;

  [[nodiscard]] std::size_t waiting() const { return forwarded_.size() + backlog_.size(); }
  Stats stats;
  delegation::Dissent dissent;

 private:
  // A forwarded append, until this node applies it, or it fails or expires.
  struct Forwarded {
    Entry entry;
    RoundRange rounds;
    Timestamp deadline;
    Timestamp due;  // When it is sent again.
    Timestamp sent_at = {};
    std::uint32_t unanswered = 0;  // Copies in a row.
    bool is_closed = false;        // In the leader's log.
  };
  using ForwardedById = std::map<EntryId, Forwarded>;
  struct Deferred {
    EntryId id;
    Timestamp deadline;
    std::size_t bytes = 0;
  };
  // One message for one node.
  struct Parcel {
    NodeId to;
    delegation::Note note;
    std::size_t bytes = 0;
  };

  // --- Both sides (delegation.cpp) ---
  template <class Kind, class Item>
  void put(NodeId to, const delegation::Path& path, Item item, std::size_t bytes);
  void put(NodeId to, const delegation::Path& path, delegation::ForwardedEntry entry);
  void put(const delegation::Path& path, delegation::Answer answer);
  void on_answers(NodeId from, delegation::Answers answers);
  void flush();

  // --- The origin (delegation_origin.cpp) ---
  [[nodiscard]] bool is_outsider() const;
  void forward(Forwarded& forwarded, const Leader& leader);
  // Whether the window takes another entry while so many are forwarded, with so many bytes. The
  // leader refuses what exceeds its Limits::appends_max, and the retries would leave it no time for
  // the other entries. So a follower fills at most a sixteenth of that limit's default.
  [[nodiscard]] bool has_room(std::size_t entries, std::size_t bytes) const {
    constexpr std::size_t kWindowEntriesMax = 16'384;
    return entries < kWindowEntriesMax && bytes <= options_.window_bytes_max;
  }
  [[nodiscard]] bool may_forward() const {
    return has_room(forwarded_.size(), forwarded_bytes_) && context_->leader().is_known();
  }
  void resume_backlog();
  [[nodiscard]] Timestamp link_drained_to(NodeId via) const;
  void forget(ForwardedById::iterator forwarded);
  void decide_anew();
  void resend();
  void pursue_reads();
  void on_answer(const delegation::Answer& answer);
  void wake(Timestamp at) { due_ = at < due_ ? at : due_; }

  // --- The server (delegation_server.cpp) ---
  void on_forward(delegation::Forward forward);
  void serve(const delegation::Path& path, delegation::ForwardedEntry forwarded);
  void on_served(const delegation::Path& path, const EntryId& id,
                 const absl::StatusOr<AppendReceipt>& result);

  Options options_;
  delegation::ReadDetour reads_;
  DecorationContext* context_ = nullptr;  // Lives as long as the node.
  NodeId self_;
  delegation::Path own_path_;
  bool active_ = false;
  bool stopped_ = false;
  NodeId warned_of_;  // The last leader that answered nothing.

  ForwardedById forwarded_;
  std::size_t forwarded_bytes_ = 0;
  std::list<Deferred> backlog_;  // They wait for a leader, or for room in the window.
  Timestamp due_ = Timestamp::max();

  std::set<EntryId> served_;  // Being appended here for others.
  std::vector<Parcel> parcels_;
};

}  // namespace synod
