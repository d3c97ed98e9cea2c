// Whether this node votes, and why not.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "protocol/log/learner.hpp"
#include "protocol/members/founding.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A node votes only with the memory that the log names (I13). A memory that was admitted
// after the founding votes once it durably holds all rounds before its admission, and has recorded
// that.
class Participant {
 public:
  Participant(Shared& shared, const Electorates& electorates, const Learner& learner,
              const Founding& founding)
      : shared_(shared), electorates_(electorates), learner_(learner), founding_(founding) {}

  // Brings participation() up to date, and tells of a change; true if there was one.
  bool update();
  [[nodiscard]] Participation participation() const { return now_.participation; }
  [[nodiscard]] PassiveReason reason() const { return now_.reason; }
  [[nodiscard]] bool may_vote() const { return participation() == Participation::kActive; }
  // Whether the node votes, has its state, is not stopping, and may propose in the next round.
  [[nodiscard]] bool may_campaign() const;
  // For a person: why the node is passive, and what to do.
  [[nodiscard]] const std::string& detail() const { return now_.detail; }
  // Whether the node has to ask the members to admit its memory.
  [[nodiscard]] bool seeks_admission() const;

  // The node votes, but may have forgotten earlier votes. It is sure again once it is admitted, and
  // durably holds all rounds before that.
  [[nodiscard]] bool is_unsure() const { return is_unsure_; }
  [[nodiscard]] bool was_admitted() const { return admitted_from_.has_value(); }
  // A node without its state cannot apply its log that far.
  [[nodiscard]] bool is_behind_its_admission() const {
    return learner_.applied().next() < admitted_from_;
  }
  // While it is below its floor: the rounds before its admission, which it once held. Otherwise 0.
  [[nodiscard]] RoundNum held_before_the_damage() const;
  // The node has set the files of its earlier journal aside, and has not been admitted since. They
  // may hold the only copy of a chosen entry, so the node does not count as a lost journal (H32).
  [[nodiscard]] bool has_files_aside() const {
    return founding_.is_replacement() && !was_admitted() && !earlier_admission_.has_value();
  }
  // The node has a new incarnation of its journal, which has yet to be admitted.
  void begin_as_successor();
  // It needs one, but cannot take it in this process.
  void wait_for_restart() { waits_for_restart_ = true; }

  // Why an unsure node must not vote yet, from GrowthCheck::review(); empty if it may.
  void set_objection(std::string why) { objection_ = std::move(why); }

  // Why the storage takes no records; nothing if it does.
  void set_storage_trouble(std::optional<std::string> why) { storage_trouble_ = std::move(why); }
  [[nodiscard]] bool has_storage_trouble() const { return storage_trouble_.has_value(); }

  void written(std::uint64_t sequence);
  void restore(const AdmissionRecord& record) { admitted_from_ = record.votes_from; }
  // For a checkpoint: the first before the SuccessorRecord, the second after it.
  void write_earlier_admission();
  void write_anew();

 private:
  struct Verdict {
    Participation participation = Participation::kPassive;
    PassiveReason reason = PassiveReason::kGenesis;
    std::string detail = {};
    RoundNum votes_from = {};
  };
  [[nodiscard]] Verdict judge();
  [[nodiscard]] Verdict exclusion() const;
  [[nodiscard]] bool counts_in_next_round() const;
  [[nodiscard]] bool has_counted() const;
  [[nodiscard]] bool is_superseded() const;

  Shared& shared_;
  const Electorates& electorates_;
  const Learner& learner_;
  const Founding& founding_;

  Verdict now_;
  std::optional<RoundNum> admitted_from_;  // Recorded: this incarnation votes from here on.
  std::uint64_t admission_sequence_ = 0;   // Until the record is durable.
  std::optional<std::string> storage_trouble_;
  std::optional<RoundNum> earlier_admission_;  // Of an earlier incarnation of this journal.
  std::string objection_;
  bool is_unsure_ = false;
  bool waits_for_restart_ = false;

  SYNOD_RECORDED(now_, admitted_from_, admission_sequence_, storage_trouble_, earlier_admission_,
                 objection_, is_unsure_, waits_for_restart_);
};

}  // namespace synod::protocol
