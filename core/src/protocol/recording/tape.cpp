#include "protocol/recording/tape.hpp"

#include "protocol/recording/taped_application.hpp"

namespace synod::protocol {

[[gnu::noinline]] std::uint64_t Tape::number(std::uint64_t value) {
  if (reads()) return in_->varint();
  if (out_ != nullptr) ByteWriter(*out_).varint(value);
  if (out_ == nullptr) digest_ = mix(digest_ + 1) + value;
  return value;
}

std::size_t Tape::count(std::size_t value) {
  return reads() ? in_->count(in_->left(), 1) : number(value);
}

std::span<const std::byte> Tape::bytes(std::span<const std::byte> value) {
  const std::size_t size = count(value.size());
  if (reads()) return in_->raw(size);
  if (out_ == nullptr) {
    number(fingerprint(value.first(std::min<std::size_t>(size, 64))));
  } else if (size > kValueBytesMax) {
    has_overflowed_ = true;
  } else {
    ByteWriter(*out_).raw(value);
  }
  return value;
}

void Tape::plain(std::span<std::byte> object) {
  const std::span<const std::byte> passed = bytes(object);
  if (!reads()) return;
  if (passed.size() != object.size()) return in_->fail();
  std::ranges::copy(passed, object.begin());
}

void Tape::pass(std::string& text) {
  const std::span<const std::byte> passed = bytes(std::as_bytes(std::span(text)));
  if (reads()) text = Payload::copy_of(passed).text();
}

void Tape::pass(Bytes& value) {
  const std::span<const std::byte> passed = bytes(value);
  if (reads()) value.assign(passed.begin(), passed.end());
}

void Tape::pass(Payload& payload) {
  const std::span<const std::byte> passed = bytes(payload.bytes());
  if (reads()) payload = Payload::copy_of(passed);
}

void Tape::pass(EntryRun& run) {
  const std::size_t size = count(run.size());
  if (reads()) run = std::vector<Entry>(size);
  for (const Entry& entry : run) pass(const_cast<Entry&>(entry));
}

void Tape::pass(ReplicaOptions& options) {
  static_assert(std::is_trivially_copyable_v<Limits>);
  static_assert(count_members<ReplicaOptions>() == 37, "add the new option below");
  // Two are left out, because a replica reads only the options that are derived from them.
  plain(std::as_writable_bytes(std::span(&options.limits, 1)));
  (*this)(static_cast<Tuning&>(options), options.cluster, options.id, options.incarnation,
          options.founders, options.peers, options.cluster_id, options.found_alone,
          options.found_by_quorum, options.founding_delay, options.seed, options.recording_bytes,
          options.doubt, options.may_have_forgotten, options.may_change_incarnation, options.found,
          options.hold, options.hashes_outcomes, options.command, options.applied_before,
          options.knows_all_applied, options.fails_over_early, options.relies_on_freshness,
          options.raises_format, options.has_current_peers, options.writes_while_regrowing,
          options.advice, options.commits_may_wait, options.repeats_slow_down, options.window_grows,
          options.has_picked_founder, options.frees_idle_buffers, options.shares_journal,
          options.guesses_first_pause);
}

void Tape::pass(StateMachine*& state) {
  if (reads()) state = application_;
}

void Tape::pass(const StateMachine*& state) {
  if (reads()) state = application_;
}

void Tape::pass(std::unique_ptr<FrozenState>& pieces) {
  if (flag(pieces != nullptr) && reads()) pieces = application_->taped(nullptr);
}

void Tape::pass(std::optional<SnapshotLoader>& loader) {
  if (flag(loader.has_value()))
    pass(reads() ? loader.emplace(*application_, SavedSnapshot()) : *loader);
}

}  // namespace synod::protocol
