#include "tools/simulate/output_watch.hpp"

#include <string>
#include <type_traits>
#include <utility>
#include <variant>

#include <synod/hash.hpp>

#include "protocol/recording/tape.hpp"
#include "protocol/replica/replica_implementation.hpp"

namespace synod::protocol {
namespace {

// A tape takes only the first bytes of a text, so the texts for people are added whole.
void pass_event(Tape& tape, Event& event) {
  const auto pass_kind = [&tape]<class Kind>(Kind& kind) {
    if constexpr (std::is_same_v<Kind, Warning>) {
      tape.number(fingerprint(std::as_bytes(std::span(kind.text))));
    } else {
      tape(kind);
    }
    if constexpr (std::is_same_v<Kind, AppendFailed> || std::is_same_v<Kind, ReadFailed>) {
      tape.number(fingerprint(std::as_bytes(std::span(kind.error.detail))));
    }
  };
  tape.number(event.index());
  std::visit(pass_kind, static_cast<EventKinds::List&>(event));
}

void describe_messages(const std::vector<Outgoing>& messages, std::string_view verb,
                       std::string& line) {
  for (const Outgoing& outgoing : messages) {
    line.append("; ").append(verb);
    for (const NodeId to : outgoing.to) line.append(" ").append(to_string(to));
    line.append(": ").append(describe(outgoing.message));
  }
}

std::string describe_output(const Output& output, Timestamp deadline) {
  std::string line = "deadline " + std::to_string(deadline.microseconds());
  describe_messages(output.messages, "sends to", line);
  for (const Record& record : output.records) line.append("; writes ").append(describe(record));
  describe_messages(output.after_records, "then sends to", line);
  for (const Record& record : output.lazy_records)
    line.append("; later writes ").append(describe(record));
  for (const Event& event : output.events) line.append("; ").append(describe(event));
  return line;
}

// Shows each output to a watch. `inner` keeps the recording, and is null if there is none.
class WatchedRecorder final : public Recorder {
 public:
  WatchedRecorder(OutputWatch& watch, NodeId node, std::unique_ptr<Recorder> inner,
                  StateMachine& state, Voter& voter)
      : watch_(watch), node_(node), inner_(std::move(inner)), state_(state), voter_(voter) {}

  StateMachine& state() override { return inner_ ? inner_->state() : state_; }
  Voter& voter() override { return inner_ ? inner_->voter() : voter_; }

  void step(Replica::Implementation& replica, Timestamp now, Input&& input) override {
    inner_ ? inner_->step(replica, now, std::move(input)) : replica.step(now, std::move(input));
  }

  void take_output(Replica::Implementation& replica, Output& output,
                   std::vector<AppliedRun>& applied) override {
    inner_ ? inner_->take_output(replica, output, applied) : replica.take_output(output, applied);
    watch_.add(node_, replica.now(), replica.deadline(), output, applied);
  }

  // The turn goes on after its records have left, so there is no deadline yet.
  void take_records(Replica::Implementation& replica, Output& output) override {
    inner_ ? inner_->take_records(replica, output) : replica.take_records(output);
    std::vector<AppliedRun> none;
    watch_.add(node_, replica.now(), Timestamp(), output, none);
  }

  std::vector<Payload> parts() override {
    return inner_ ? inner_->parts() : std::vector<Payload>();
  }

 private:
  OutputWatch& watch_;
  NodeId node_;
  std::unique_ptr<Recorder> inner_;
  StateMachine& state_;
  Voter& voter_;
};

}  // namespace

OutputWatch::OutputWatch(Print print) : print_(std::move(print)), outer_(current) {
  current = this;
}

OutputWatch::~OutputWatch() { current = outer_; }

std::unique_ptr<Recorder> OutputWatch::wrap(std::unique_ptr<Recorder> inner, NodeId node,
                                            StateMachine& state, Voter& voter) {
  return std::make_unique<WatchedRecorder>(*this, node, std::move(inner), state, voter);
}

void OutputWatch::add(NodeId node, Timestamp now, Timestamp deadline, Output& output,
                      std::vector<AppliedRun>& applied) {
  auto& [messages, records, sequence, after_records, lazy_records, write_lazy_by, checkpoint,
         checkpoint_round, snapshot_part, snapshot_reads, held_snapshot, at_gate, events] = output;
  Tape tape;
  tape(node, now, deadline, messages, records, sequence, after_records, lazy_records, write_lazy_by,
       checkpoint, checkpoint_round, snapshot_part, snapshot_reads, held_snapshot, at_gate);
  for (Event& event : events) pass_event(tape, event);
  for (AppliedRun& run : applied) tape(run);
  const std::uint64_t own = mix(tape.digest());
  digest_ = mix(digest_ + own);
  if (!print_) return;
  print_("node " + to_string(node) + " at " + std::to_string(now.microseconds()) + ": " +
         describe_output(output, deadline) + "; digest " + std::to_string(own));
}

}  // namespace synod::protocol
