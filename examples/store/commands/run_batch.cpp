#include "store/commands/run_batch.hpp"

#include <stdexcept>

namespace store {
namespace {

constexpr std::size_t kRepliesPerBatch = 1u << 20;  // In bytes.
constexpr std::uint64_t kWorkPerBatch = 20 * kMillisecondOfWork;
constexpr std::uint64_t kSlowWork = 250 * kMillisecondOfWork;
constexpr std::size_t kCheapReplyBytes = 64u << 10;

// They enclose a transaction within a pipeline.
constexpr Command kMulti{"multi", 1, kReads, nullptr, kNoFixedKeys, 1};
constexpr Command kExec{"exec", 1, kReads, nullptr, kNoFixedKeys, 1};

class BatchRun {
 public:
  BatchRun(const Batch& batch, const Stage& stage)
      : batch_(batch), stage_(stage), database_(stage.database), prng_(stage.seed) {}

  Answer run() && {
    answer_.once = batch_.once;
    select(batch_.database);
    try {
      batch_.is_transaction ? run_transaction(batch_.requests, false) : run_pipeline();
    } catch (const NeedsSweep&) {
      if (batch_.is_transaction) return {.stop = Stop::kNeedsSweep};
      answer_.stop = Stop::kNeedsSweep;
      answer_.replies.resize(step_begin_);
    }
    return std::move(answer_);
  }

 private:
  // Each step is one command, or a whole transaction.
  void run_pipeline() {
    for (Text rest = batch_.requests; !rest.empty();) {
      step_begin_ = answer_.replies.size();
      work_at_step_ = database_.work().done;
      const Text before = rest;
      const Command* command = take_command(rest);
      const std::size_t count = command == &kMulti ? run_enclosed(rest) : 1;
      if (command != &kMulti)
        run_command(command, batch_.memory_max, false, is_shared_read(command));
      if (answer_.stop == Stop::kWaits)
        begin_wait(*command, before.substr(0, before.size() - rest.size()));
      if (stage_.usher != nullptr) stage_.usher->serve();
      if (answer_.stop == Stop::kNeedsRead || answer_.stop == Stop::kDeferred)
        answer_.replies.resize(step_begin_);
      if (answer_.stop != Stop::kDone) return;
      answer_.count += count;
      answer_.consumed = batch_.requests.size() - rest.size();
      if (answer_.is_returnable) return;  // The ticket can keep only one pop.
      if (answer_.replies.size() > kRepliesPerBatch || database_.work().done > kWorkPerBatch)
        return;
    }
  }

  // `rest` begins after a MULTI. Returns the number of requests, with MULTI and EXEC.
  std::size_t run_enclosed(Text& rest) {
    reply().ok();
    const Text all = rest;
    std::size_t count = 2, bytes = 0;
    bool must_be_cheap = true;
    while (true) {
      const Command* command = take_command(rest);
      if (command == &kExec) break;
      reply().status("QUEUED");
      must_be_cheap &= is_shared_read(command);
      bytes = all.size() - rest.size();
      ++count;
    }
    run_transaction(all.substr(0, bytes), must_be_cheap);
    return count;
  }

  void run_transaction(Text requests, bool must_be_cheap) {
    std::size_t count = 0;
    bool grows = false;
    for (Text rest = requests; !rest.empty(); ++count) {
      const Command* command = take_command(rest);
      grows |= command != nullptr && command->effect == kGrows;
    }
    if (grows && weight() > batch_.memory_max) {
      return reply().error("EXECABORT Transaction discarded because of: " +
                           std::string(kMemoryIsFull));
    }
    if (has_watched_change()) return reply().null_array();
    reply().array(count);
    // A transaction that has begun may exceed the limit, but it must not use up all memory.
    const std::uint64_t memory_max = std::max(batch_.memory_max, weight() + kReserveBytes);
    for (Text rest = requests; !rest.empty() && answer_.stop == Stop::kDone;) {
      run_command(take_command(rest), memory_max, true, must_be_cheap);
    }
    if (stage_.usher != nullptr) stage_.usher->serve();
  }

  bool has_watched_change() {
    const std::size_t selected = database_.selected();
    const bool has_changed = std::ranges::any_of(batch_.watches, [this](const Watch& watch) {
      select(watch.database);
      (void)database_.find(watch.key);  // It may need a sweep.
      return database_.keys().has_changed(watch, database_.now());
    });
    select(selected);
    return has_changed;
  }

  // A command that only reads takes nothing from the others, so it needs no place in a queue.
  void begin_wait(const Command& command, Text request) {
    Wait& wait = answer_.wait;
    wait.database = static_cast<std::uint8_t>(database_.selected());
    wait.is_queued = command.effect != kReads && has_ticket();
    if (wait.is_queued) {
      stage_.usher->enqueue(
          batch_.ticket,
          {wait.database, wait.keys, wait.type,
           wait.request.empty() ? std::string(request) : wait.request, batch_.protocol});
    } else if (!is_popped(wait.type)) {
      for (const std::string& key : wait.keys) {
        wait.watches.push_back({key, database_.keys().changes(), database_.find(key) != nullptr});
      }
    }
  }

  // Null for a gap.
  const Command* take_command(Text& requests) {
    const std::size_t size = parser_.parse(requests);
    require(size > 0, "an incomplete request");
    requests.remove_prefix(size);
    if (parser_.words().empty()) return nullptr;
    const Text name = parser_.words()[0];
    const Command* command = is(name, "multi")  ? &kMulti
                             : is(name, "exec") ? &kExec
                                                : find_command(name);
    require(command != nullptr && command->since <= stage_.version &&
                has_arity(parser_.words(), command->arity),
            "an unknown command");
    require(command->effect == kReads || stage_.usher != nullptr, "a write in a read");
    return command;
  }

  // All nodes run it, only because it stands among writes.
  bool is_shared_read(const Command* command) const {
    return command != nullptr && command->effect == kReads && stage_.usher != nullptr &&
           batch_.once == 0;
  }

  void run_command(const Command* command, std::uint64_t memory_max, bool is_in_transaction,
                   bool must_be_cheap) {
    reply_begin_ = answer_.replies.size();
    if (has_gap(command)) answer_.gaps.push_back(reply_begin_);
    if (command == nullptr) return;
    require(command->run != nullptr, "a misplaced MULTI or EXEC");
    if (command->effect == kPublishes && stage_.version >= 1) answer_.gaps.back() = kNoGap;
    const std::uint64_t weight_before = weight();
    const std::optional<Error> error =
        command->effect == kGrows && weight_before > memory_max
            ? Error{std::string(kMemoryIsFull)}
            : try_command(*command, is_in_transaction, must_be_cheap);
    database_.release();

    Work& work = database_.work();
    const std::uint64_t growth = std::max(weight(), weight_before) - weight_before;
    work.done += answer_.replies.size() - reply_begin_ + growth;
    if (work.done > kSlowWork && answer_.slow_command.empty()) answer_.slow_command = command->name;
    if (!error.has_value()) return;
    answer_.replies.resize(reply_begin_);
    if (has_gap(command)) answer_.gaps.back() = kNoGap;
    if (must_be_cheap && error->is_limit) {
      answer_.stop = Stop::kNeedsRead;
    } else {
      reply().error(error->text);
    }
  }

  std::optional<Error> try_command(const Command& command, bool is_in_transaction,
                                   bool must_be_cheap) {
    // A write must not fail halfway. Its reply is no larger than the value that it works on.
    std::size_t bytes_max = command.effect == kReads ? kReplyBytesMax : Text::npos;
    if (must_be_cheap) bytes_max = step_begin_ + kCheapReplyBytes;
    Work& work = database_.work();
    work.max = must_be_cheap ? work_at_step_ + kMillisecondOfWork : kWorkMax;
    Call call{Arguments(parser_.words()),
              database_,
              reply(bytes_max),
              prng_,
              answer_,
              stage_.usher != nullptr ? &stage_.usher->listener() : nullptr,
              batch_,
              stage_.version,
              false,
              is_in_transaction,
              &stage_.audience};
    call.script_work_max = stage_.script_milliseconds * kMillisecondOfWork;
    Taken taken;
    if (!is_in_transaction && has_ticket() && stage_.usher->has_room()) call.taken = &taken;
    std::optional<Error> error;
    try {
      work.spend(0);  // An earlier command may have used up the work.
      command.run(call);
      require(reply_begin_ <= kReplyBytesMax || answer_.replies.size() - reply_begin_ < 100,
              "APPLIED the command ran, but the transaction's replies exceed 128 MiB");
    } catch (const Error& thrown) {
      error = thrown;
    }
    work.done += call.reply.string_count() * kStep / 4;
    if (!error.has_value() && !taken.elements.empty()) {
      stage_.usher->keep_claimed(batch_.ticket, std::move(taken));
      answer_.is_returnable = true;
      answer_.pop_reply_at = reply_begin_;
    }
    return error;
  }

  Reply reply(std::size_t bytes_max = Text::npos) {
    return {answer_.replies, batch_.protocol, bytes_max};
  }
  // A session keeps the reply for a repeat, so what it has popped must not return.
  bool has_ticket() const {
    return batch_.ticket.number != 0 && batch_.once == 0 && stage_.usher != nullptr;
  }
  std::uint64_t weight() const { return database_.weight(); }
  void select(std::size_t number) {
    require(number < kDatabaseCount, "an unknown database");
    database_.select(number);
  }

  const Batch& batch_;
  const Stage& stage_;
  Database& database_;
  synod::Prng prng_;
  RequestParser parser_;
  Answer answer_;
  std::size_t reply_begin_ = 0;  // Of the command that runs.
  std::size_t step_begin_ = 0;   // Of the replies to the pipeline's step.
  std::uint64_t work_at_step_ = 0;
};

}  // namespace

Answer run_batch(const Batch& batch, const Stage& stage) {
  try {
    return BatchRun(batch, stage).run();
  } catch (const Error& error) {
    throw std::runtime_error("this program cannot run a batch with " + error.text);
  }
}

synod::StateVersion newest_version_in(const Batch& batch) {
  synod::StateVersion version = 0;
  RequestParser parser;
  try {
    for (Text rest = batch.requests; const std::size_t size = parser.parse(rest);
         rest.remove_prefix(size)) {
      const Command* command = parser.words().empty() ? nullptr : find_command(parser.words()[0]);
      if (command != nullptr) version = std::max(version, command->since);
    }
  } catch (const Error&) {
    // run_batch() refuses it.
  }
  return version;
}

}  // namespace store
