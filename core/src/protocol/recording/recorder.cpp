#include "protocol/recording/recorder.hpp"

#include <synod/release.hpp>

#include "protocol/recording/taped_application.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

constexpr std::string_view kRecordingMagic = "Synod recording";

// The sizes tell most builds between two releases apart.
std::string release_name() {
  return std::string(kRelease) + "-" + std::to_string(sizeof(Replica::Implementation)) + "." +
         std::to_string(sizeof(Input));
}

std::uint32_t digest_of(Output& output, const std::vector<AppliedRun>& applied) {
  Tape tape;
  tape(output.messages, output.records, output.sequence, output.after_records, output.lazy_records,
       output.write_lazy_by, output.checkpoint, output.checkpoint_round, output.snapshot_part,
       output.snapshot_reads, output.held_snapshot, output.at_gate);
  for (const Event& event : output.events) tape.number(event.index());
  for (const AppliedRun& run : applied) tape.number(run.end.value());
  return static_cast<std::uint32_t>(mix(tape.digest()));
}

// The calls of a replica, as a tape names them.
enum Call : std::uint8_t { kTakeOutput, kStep, kTakeRecords };

// The ring has two halves. Each is an image of the replica, and the steps that followed it. The
// recorder pauses at a value that is too large for the tape, such as a whole state.
class RingRecorder final : public Recorder {
 public:
  RingRecorder(StateMachine& state, Voter& voter, std::uint64_t bytes)
      : application_(state, voter), bytes_(bytes) {}

  StateMachine& state() override { return application_; }
  Voter& voter() override { return application_; }

  void step(Replica::Implementation& replica, Timestamp now, Input&& input) override {
    if (is_paused_) return replica.step(now, std::move(input));
    const std::size_t before = steps_.size();
    Duration passed = now.since(std::exchange(now_, now));
    tape_.number(kStep);
    tape_(passed, input);
    application_.use(&tape_);
    replica.step(now, std::move(input));
    application_.use(nullptr);
    pause_on_overflow(before);
  }

  void take_output(Replica::Implementation& replica, Output& output,
                   std::vector<AppliedRun>& applied) override {
    if (is_paused_) {
      replica.take_output(output, applied);
      if (replica.now() < resume_at_ || !replica.violation().empty()) return;
      if (newer_.empty() || replica.view().snapshots.work == SnapshotWork::kNone)
        begin_half(replica);
      return;
    }
    const std::size_t before = steps_.size();
    tape_.number(kTakeOutput);
    application_.use(&tape_);
    replica.take_output(output, applied);
    application_.use(nullptr);
    tape_.number(digest_of(output, applied));
    tape_.forget_shared();
    pause_on_overflow(before);
    if (steps_.size() >= kPartBytes) close_part();
    // An image never costs more than the steps before it.
    const auto half = std::max<std::uint64_t>(bytes_, newer_.front().size());
    if (!is_paused_ && closed_bytes_ + steps_.size() >= half) begin_half(replica);
  }

  void take_records(Replica::Implementation& replica, Output& output) override {
    replica.take_records(output);
    if (is_paused_) return;
    tape_.number(kTakeRecords);
    tape_.number(digest_of(output, {}));
  }

  std::vector<Payload> parts() override {
    if (newer_.empty()) return {};
    close_part();
    std::vector<Payload> parts = older_;
    parts.insert(parts.end(), newer_.begin() + (older_.empty() ? 0 : 1), newer_.end());
    return parts;
  }

 private:
  static constexpr std::size_t kPartBytes = 64u << 10;

  void close_part() {
    if (!steps_.empty()) newer_.push_back(Payload::copy_of(steps_));
    closed_bytes_ += steps_.size();
    steps_.clear();
    if (steps_.capacity() > 64 * kPartBytes) steps_.shrink_to_fit();
  }

  void pause_on_overflow(std::size_t step_began) {
    is_paused_ = tape_.take_overflow();
    if (!is_paused_) return;
    steps_.resize(step_began);
    tape_.forget_shared();
  }

  void begin_half(Replica::Implementation& replica) {
    close_part();
    older_.clear();
    now_ = replica.now();
    Bytes image;
    image.reserve(replica.learner().retained_bytes());
    Tape tape(image);
    tape(application_, replica);
    const bool has_gap = std::exchange(is_paused_, tape.take_overflow());
    if (is_paused_) {
      resume_at_ = now_.after(std::chrono::seconds(10));
      return;
    }
    if (!has_gap) older_ = std::move(newer_);
    newer_ = {Payload::of(std::move(image))};
    closed_bytes_ = 0;
  }

  TapedApplication application_;
  std::uint64_t bytes_;
  Timestamp now_;
  bool is_paused_ = true;
  Timestamp resume_at_;
  std::vector<Payload> older_;
  std::vector<Payload> newer_;
  std::uint64_t closed_bytes_ = 0;  // Of the steps in newer_.
  Bytes steps_;                     // They follow newer_.
  Tape tape_{steps_};
};

// Returns why the file is unusable; otherwise leaves `in` at the clock's offset.
std::string check_header(ByteReader& in) {
  if (in.text(kRecordingMagic.size()) != kRecordingMagic) return "it is not a recording";
  const std::uint64_t checksum = in.u64();
  if (!in.ok() || checksum != checksum_of(ByteReader(in).raw(in.left()))) {
    return "it is damaged or incomplete: copy it again";
  }
  const std::string release(in.text(64));
  if (release == release_name()) return {};
  return "Synod " + release + " wrote it, but this is " + release_name() +
         ": use the tools of the node's release";
}

}  // namespace

std::unique_ptr<Recorder> Recorder::make(StateMachine& state, Voter& voter, std::uint64_t bytes) {
  return std::make_unique<RingRecorder>(state, voter, bytes);
}

Bytes recording_header(std::span<const Payload> parts, Duration clock_offset) {
  Bytes summed;
  ByteWriter(summed).text(release_name());
  ByteWriter(summed).u64(static_cast<std::uint64_t>(clock_offset.count()));
  RunningFingerprint checksum;
  checksum.add(summed);
  for (const Payload& part : parts) checksum.add(part.bytes());
  Bytes header;
  ByteWriter out(header);
  out.text(kRecordingMagic);
  out.u64(checksum.value());
  out.raw(summed);
  return header;
}

ReplayResult replay(std::span<const std::byte> file, ReplayObserver& observer) {
  ByteReader in(file);
  ReplayResult result{.refusal = check_header(in)};
  if (!result.refusal.empty()) return result;
  const Duration offset(static_cast<std::int64_t>(in.u64()));
  TapedApplication application;
  Replica::Implementation replica({}, application, application, {}, {});
  Output output;
  std::vector<AppliedRun> applied;
  std::vector<Event> spare;
  replica.take_output(output, applied);
  Tape tape(in, application);
  tape(application, replica);
  tape.forget_shared();
  if (!in.ok()) return {.refusal = "it does not decode: use the tools of the node's release"};
  result.from = result.to = replica.now().after(offset);
  observer.on_begin(result.from, replica.view());
  application.use(&tape);
  while (in.left() > 0 && result.is_same) {
    const std::uint64_t call = tape.number(0);
    if (call == kStep) {
      Duration passed{};
      Input input;
      tape(passed, input);
      result.is_same = in.ok() && passed >= Duration::zero();
      if (!result.is_same) break;
      result.to = result.to.after(passed);
      observer.on_input(result.to, input);
      replica.step(replica.now().after(passed), std::move(input));
      continue;
    }
    if (call == kTakeRecords) {
      output.clear();
      replica.take_records(output);
      result.is_same = tape.number(0) == digest_of(output, {}) && in.ok();
      observer.on_output(result.to, output);
      continue;
    }
    replica.take_output(output, applied);
    ++result.turns;
    result.is_same = tape.number(0) == digest_of(output, applied) && in.ok();
    tape.forget_shared();
    spell_out(applied, output.events, spare);
    observer.on_output(result.to, output);
  }
  application.use(nullptr);
  result.last = replica.view();
  result.violation = replica.violation();
  return result;
}

std::uint64_t digest_of(const Message& message) {
  Tape tape;
  tape(const_cast<Message&>(message));
  return tape.digest();
}

}  // namespace synod::protocol
