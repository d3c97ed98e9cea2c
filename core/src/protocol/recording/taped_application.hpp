// The state machine and the voter, as a recorded replica sees them. A recording holds their
// answers, so a replay needs no code of the application.
#pragma once

#include <functional>

#include <synod/detail/state_store.hpp>

#include "protocol/recording/tape.hpp"

namespace synod::protocol {

class TapedApplication final : public StateMachine, public Voter, private StateStore {
 public:
  TapedApplication() = default;  // For a replay: it answers from the tape.
  TapedApplication(StateMachine& state, Voter& voter)
      : state_(&state),
        voter_(&voter),
        may_change_members_(state.may_change_members()),
        is_on_disk_(state.state_store() != nullptr) {}

  // Null outside of the replica's steps: a replay does not repeat its other calls, such as view().
  void use(Tape* tape) { tape_ = tape; }
  [[nodiscard]] std::unique_ptr<FrozenState> taped(std::unique_ptr<FrozenState> pieces);
  void record_on(Tape& tape) { tape(may_change_members_, is_on_disk_, cluster_); }

  // --- StateMachine, as far as the replica calls it ---
  ApplyResult apply(RoundNum round, const Entry& entry) override {
    return ask(&StateMachine::apply, round, entry);
  }
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override {
    if (state_ != nullptr) state_->skip(round, entry, reason);
  }
  std::shared_ptr<const Cluster> cluster() const override;
  bool may_change_members() const override { return may_change_members_; }
  std::uint64_t concurrency() const override { return ask(&StateMachine::concurrency); }
  std::string_view fault() const override { return text_of(&StateMachine::fault); }
  std::optional<std::uint64_t> digest() const override { return ask(&StateMachine::digest); }
  Duration shortest_timeout() const override { return ask(&StateMachine::shortest_timeout); }
  bool reads_time() const override { return ask(&StateMachine::reads_time); }
  VersionRange versions() const override { return ask(&StateMachine::versions); }
  void set_version(StateVersion version) override {
    if (state_ != nullptr) state_->set_version(version);
  }
  void sum_outcomes() override {
    if (state_ != nullptr) state_->sum_outcomes();
  }
  void set_snapshot_round(RoundNum round) override {
    if (state_ != nullptr) state_->set_snapshot_round(round);
  }
  bool save_outcome(Bytes& out) override {
    return fill(out, [&] { return state_->save_outcome(out); });
  }
  bool save(Bytes& out) const override {
    return fill(out, [&] { return state_->save(out); });
  }
  std::unique_ptr<FrozenState> freeze() override;
  bool load_piece(std::span<const std::byte> bytes) override {
    return ask(&StateMachine::load_piece, bytes);
  }
  bool load(std::span<const std::byte> bytes) override { return ask(&StateMachine::load, bytes); }
  std::string_view snapshot_failure() const override {
    return text_of(&StateMachine::snapshot_failure);
  }
  void drop() override {
    if (state_ != nullptr) state_->drop();
  }

  StateStore* state_store() override { return is_on_disk_ ? this : nullptr; }

  // --- Voter ---
  CandidateVote vote_on_candidate(const Candidacy& candidacy) override;
  ProposalVote vote_on_proposal(const Proposal& proposal) override;
  void observe_commit(const Proposal& committed) override;

 private:
  class Pieces;

  // --- StateStore ---
  StoreProgress progress() const override {
    return answer([this] { return state_->state_store()->progress(); });
  }
  void prepare(std::vector<StoreStep> steps) override {
    if (state_ != nullptr) state_->state_store()->prepare(std::move(steps));
  }
  void commit(RoundNum round, std::vector<HeadRow> rows) override {
    if (state_ != nullptr) state_->state_store()->commit(round, std::move(rows));
  }
  void begin_load(HeadRow head) override {
    if (state_ != nullptr) state_->state_store()->begin_load(std::move(head));
  }
  void stage(std::uint64_t first, std::vector<Payload> pieces) override {
    if (state_ != nullptr) state_->state_store()->stage(first, std::move(pieces));
  }
  void begin_switch(HeadRow head) override {
    if (state_ != nullptr) state_->state_store()->begin_switch(std::move(head));
  }
  void distrust() override {
    if (state_ != nullptr) state_->state_store()->distrust();
  }
  std::unique_ptr<FrozenState> sync(RoundNum round) override {
    return taped(state_ != nullptr ? state_->state_store()->sync(round) : nullptr);
  }
  void flush(Timestamp now) override {
    if (state_ != nullptr) state_->state_store()->flush(now);
  }

  template <class Call>
  std::invoke_result_t<Call> answer(Call call) const {
    auto result = state_ != nullptr ? call() : std::invoke_result_t<Call>();
    if (tape_ != nullptr) (*tape_)(result);
    return result;
  }
  template <class Method, class... Arguments>
  std::invoke_result_t<Method, StateMachine*, const Arguments&...> ask(
      Method method, const Arguments&... arguments) const {
    return answer([&] { return (state_->*method)(arguments...); });
  }
  // For a call that appends to `out`.
  template <class Call>
  std::invoke_result_t<Call> fill(Bytes& out, Call call) const {
    const std::size_t before = out.size();
    const auto result = answer(call);
    const Payload added = answer([&] { return Payload(nullptr, std::span(out).subspan(before)); });
    if (state_ == nullptr) ByteWriter(out).raw(added.bytes());
    return result;
  }
  // For a call that may end with an exception.
  template <class Call>
  std::invoke_result_t<Call> vote(Call call);
  std::string_view text_of(std::string_view (StateMachine::*method)() const) const;

  StateMachine* state_ = nullptr;
  Voter* voter_ = nullptr;
  Tape* tape_ = nullptr;
  bool may_change_members_ = false;
  bool is_on_disk_ = false;
  mutable std::shared_ptr<const Cluster> cluster_;  // A copy of the last answer.
  mutable std::string text_;
};

}  // namespace synod::protocol
