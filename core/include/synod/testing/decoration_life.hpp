// File: decoration_life.hpp
//
// Takes a decoration through the life of a node, and notes which rules it breaks on the way.
// synod/testing/decoration_contract.hpp turns the findings into tests.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/testing/scripted_node.hpp>

namespace synod::testing {

struct DecorationFactory {
  std::function<std::unique_ptr<Decoration>()> make;
  // If the decoration has a component, return a state that holds it.
  std::function<std::unique_ptr<StateMachine>()> state = [] {
    return std::make_unique<BlankState>();
  };
  // Commands to try, such as "window 8", besides those that the script derives from commands().
  std::vector<std::string> commands = {};
};

// How the decoration breaks each rule; empty if it keeps the rule.
struct DecorationFindings {
  std::string name;
  std::string exceptions;
  std::string deadlines;
  std::string appends;
  std::string reads;
  std::string commands;
  std::string destructor;
  std::string determinism;
  std::string voter;
};

// The node starts, follows, leads, loses the lead, follows another node, and stops. In each of
// these phases it applies entries, offers appends and reads, and delivers commands and notes.
class DecorationLife {
 public:
  explicit DecorationLife(const DecorationFactory& factory)
      : node_(factory.state()), decoration_(factory.make()), lines_(factory.commands) {
    try {
      live();
    } catch (...) {
      findings_.exceptions = "an exception leaves the decoration " + doing_;
    }
    const std::uint64_t calls = node_.conduct().calls;
    decoration_ = nullptr;
    if (node_.conduct().calls != calls) findings_.destructor = "its destructor uses the context";
  }

  [[nodiscard]] const DecorationFindings& findings() const { return findings_; }
  [[nodiscard]] const std::vector<std::string>& requests() const {
    return node_.conduct().requests;
  }

 private:
  static constexpr int kTurnsMax = 1000;  // At one moment.

  void live() {
    const std::unique_ptr<Voter> voter =
        decoration_->wrap_voter(std::make_unique<IndiscriminateVoter>());
    give_commands();
    doing_ = "at the start";
    decoration_->on_start(node_);
    decoration_->on_event(node_, Started{Standing::kFollowing, RoundNum(0)});
    for (const std::uint64_t leader : {2, 1, 0, 3}) play_phase(NodeId(leader));
    stop();
  }

  void play_phase(NodeId leader) {
    doing_ = "at an event";
    for (const Event& event : node_.elect(leader)) decoration_->on_event(node_, event);
    pass(std::chrono::seconds(1));
    apply({.id = {}, .kind = EntryKind::kState, .payload = Payload::copy_of("applied")});
    offer_requests();
    give_commands();
    pass(std::chrono::seconds(10));
    deliver_notes();
    pass(std::chrono::seconds(10));
  }

  // Requests are under way when the node stops, and events and commands follow.
  void stop() {
    offer_requests();
    give_commands();
    doing_ = "when the node stops";
    decoration_->on_shut_down(node_);
    for (const Event& event : node_.elect(NodeId())) decoration_->on_event(node_, event);
    give_commands();
    has_stopped_ = true;
    for (int turn = 0; turn < kTurnsMax && end_requests();) ++turn;
    check_releases();
    check_answers();
  }

  void pass(Duration duration) {
    const Timestamp end = node_.time().after(duration);
    do {
      run_turns();
      // A turn takes time, so a script has a bounded number of them.
      const Timestamp soonest = node_.time().after(std::chrono::milliseconds(1));
      node_.advance_to(std::max(soonest, std::min(decoration_->deadline(), end)));
    } while (node_.time() < end && findings_.deadlines.empty());
  }

  void run_turns() {
    doing_ = "at a deadline, or at the end of a request";
    int turns = 0;
    for (; turns < kTurnsMax && decoration_->deadline() <= node_.time(); ++turns) {
      decoration_->on_deadline(node_);
    }
    if (turns == kTurnsMax) findings_.deadlines = "on_deadline() leaves deadline() in the past";
    for (turns = 0; turns < kTurnsMax && end_requests();) ++turns;
  }

  Applied apply(Entry entry) {
    const Applied applied = node_.apply(std::move(entry));
    decoration_->on_event(node_, Committed{applied.placed});
    decoration_->on_event(node_, applied);
    return applied;
  }

  // Ends the decoration's own appends and reads. False if there are none.
  bool end_requests() {
    const absl::Status status = has_stopped_ ? absl::CancelledError("stopped") : absl::OkStatus();
    std::vector<AppendRequest> appends = node_.take_appends();
    std::vector<ReadRequest> reads = node_.take_reads();
    for (AppendRequest& append : appends) {
      const PlacedEntry placed = has_stopped_ ? PlacedEntry{} : apply(append.entry).placed;
      if (!append.done) continue;
      status.ok() ? append.done(AppendReceipt{placed.entry.id, placed.round, placed.coord})
                  : append.done(status);
    }
    for (ReadRequest& read : reads) {
      if (read.done) read.done(status);
    }
    return !appends.empty() || !reads.empty();
  }

  void offer_requests() {
    doing_ = "in on_append() or on_read()";
    AppendRequest append;
    append.entry = {{{RoundNum(2), 0}, ++offers_}, EntryKind::kState, false, 0, 0,
                    Payload::copy_of("new")};
    append.deadline = node_.time().after(std::chrono::seconds(10));
    if (decoration_->on_append(node_, append) != AppendVerdict::kProceed)
      kept_.push_back(append.entry.id);

    ReadRequest read;
    read.deadline = append.deadline;
    read.done = [this, index = read_answers_.size()](absl::Status) { ++read_answers_[index]; };
    read_answers_.push_back(0);
    const bool is_taken = decoration_->on_read(node_, read) == ReadVerdict::kTaken;
    if (!is_taken && read.done) read.done(absl::OkStatus());
  }

  void give_commands() {
    std::vector<std::string> lines = lines_;
    for (const std::string_view form : decoration_->commands()) {
      const std::string verb(form.substr(0, form.find(' ')));
      if (verb.empty()) findings_.commands = "a form in commands() does not begin with a word";
      if (!verb.empty()) lines.insert(lines.end(), {verb, std::string(form), verb + " ? ? ? ?"});
    }
    for (const std::string& line : lines) give_command(line);
  }

  void give_command(const std::string& line) {
    doing_ = "at the command `" + line + "`";
    Command command;
    std::istringstream words(line);
    for (std::string word; words >> word;) command.words.push_back(word);
    command.done = [this, index = command_answers_.size()](absl::StatusOr<std::string>) {
      ++command_answers_[index].second;
    };
    command_answers_.emplace_back(line, 0);
    decoration_->on_command(std::move(command));
  }

  // Its own last notes, as from the others: repeated, in reverse order, and as another version of
  // the program might send them.
  void deliver_notes() {
    doing_ = "in on_message()";
    const std::vector<Payload>& sent = node_.conduct().notes;
    std::vector<Payload> notes = {Payload(), Payload::copy_of(std::string(64, '\xff'))};
    for (auto note = sent.rbegin(); note != sent.rend() && notes.size() < 32; ++note) {
      notes.insert(notes.end(), {*note, *note, note->slice(0, note->size() / 2)});
    }
    for (const Payload& note : notes) {
      for (const std::uint64_t from : {2, 3})
        decoration_->on_message(node_, NodeId(from), note.bytes());
    }
  }

  void check_releases() {
    for (const EntryId& id : node_.conduct().released) {
      if (std::ranges::contains(kept_, id)) continue;
      findings_.appends = "it calls resume() or fail() for an append that it neither held nor took";
    }
  }

  void check_answers() {
    for (const int answers : read_answers_) {
      if (answers != 1) findings_.reads = "a read ends " + std::to_string(answers) + " times";
    }
    for (const auto& [line, answers] : command_answers_) {
      if (answers != 1)
        findings_.commands = "`" + line + "` gets " + std::to_string(answers) + " answers";
    }
  }

  ScriptedNode node_;
  std::unique_ptr<Decoration> decoration_;
  std::vector<std::string> lines_;
  DecorationFindings findings_;
  std::string doing_ = "before the start";
  bool has_stopped_ = false;
  std::uint64_t offers_ = 0;
  std::vector<EntryId> kept_;  // The appends that it held or took.
  std::vector<int> read_answers_;
  std::vector<std::pair<std::string, int>> command_answers_;
};

}  // namespace synod::testing
