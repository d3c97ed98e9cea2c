#include "store/commands/run_batch.hpp"

#include <stdexcept>

#include "store/commands/command.hpp"

namespace store {
namespace {

constexpr std::size_t kRepliesPerBatch = 1u << 20;  // In bytes.
constexpr std::uint64_t kWorkPerBatch = 20 * kMillisecondOfWork;
constexpr std::uint64_t kSlowWork = 250 * kMillisecondOfWork;
constexpr std::size_t kCheapReplyBytes = 64u << 10;
constexpr Text kOutOfMemory = "OOM command not allowed when used memory > 'maxmemory'.";

class BatchRun {
 public:
  BatchRun(const Batch& batch, Database& database, Listener* listener, std::uint64_t seed)
      : batch_(batch), database_(database), listener_(listener), prng_(seed) {}

  Answer run() && {
    answer_.once = batch_.once;
    try {
      batch_.is_transaction ? run_transaction() : run_pipeline();
    } catch (const NeedsSweep&) {
      if (batch_.is_transaction) return {.stop = Stop::kNeedsSweep};
      answer_.stop = Stop::kNeedsSweep;
      answer_.replies.resize(reply_begin_);
    }
    return std::move(answer_);
  }

 private:
  void run_pipeline() {
    for (Text rest = batch_.requests; !rest.empty();) {
      run_command(take_command(rest), batch_.memory_max);
      if (answer_.stop != Stop::kDone) return;
      ++answer_.count;
      answer_.consumed = batch_.requests.size() - rest.size();
      if (answer_.replies.size() > kRepliesPerBatch || database_.work().done > kWorkPerBatch)
        return;
    }
  }

  void run_transaction() {
    std::size_t count = 0;
    bool grows = false;
    for (Text rest = batch_.requests; !rest.empty(); ++count) {
      const Command* command = take_command(rest);
      grows |= command != nullptr && command->effect == kGrows;
    }
    if (grows && weight() > batch_.memory_max) {
      return reply().error("EXECABORT Transaction discarded because of: " +
                           std::string(kOutOfMemory));
    }
    for (const Watch& watch : batch_.watches) {
      (void)database_.find(watch.key);  // It may need a sweep.
      if (database_.keys().has_changed(watch, database_.now())) return reply().null_array();
    }
    reply().array(count);
    // A transaction that has begun may exceed the limit, but it must not use up all memory.
    const std::uint64_t memory_max = std::max(batch_.memory_max, weight() + 8 * kStringBytesMax);
    for (Text rest = batch_.requests; !rest.empty();) {
      run_command(take_command(rest), memory_max);
    }
  }

  // Null for a gap.
  const Command* take_command(Text& requests) {
    const std::size_t size = parser_.parse(requests);
    require(size > 0, "an incomplete request");
    requests.remove_prefix(size);
    if (parser_.words().empty()) return nullptr;
    const Command* command = find_command(parser_.words()[0]);
    require(command != nullptr && has_arity(parser_.words(), command->arity), "an unknown command");
    require(command->effect == kReads || listener_ != nullptr, "a write in a read");
    return command;
  }

  void run_command(const Command* command, std::uint64_t memory_max) {
    reply_begin_ = answer_.replies.size();
    if (command == nullptr || command->effect == kPublishes) answer_.gaps.push_back(reply_begin_);
    if (command == nullptr) return;
    const bool must_be_cheap = command->effect == kReads && listener_ != nullptr &&
                               !batch_.is_transaction && batch_.once == 0;
    const std::uint64_t weight_before = weight();
    const std::optional<Error> error = command->effect == kGrows && weight_before > memory_max
                                           ? Error{std::string(kOutOfMemory)}
                                           : try_command(*command, must_be_cheap);
    database_.release();

    Work& work = database_.work();
    work.done +=
        answer_.replies.size() - reply_begin_ + (weight() - std::min(weight(), weight_before));
    if (work.done > kSlowWork && answer_.slow_command.empty()) answer_.slow_command = command->name;
    if (!error.has_value()) return;
    answer_.replies.resize(reply_begin_);
    if (command->effect == kPublishes) answer_.gaps.back() = kNoGap;
    if (must_be_cheap && error->is_limit) {
      answer_.stop = Stop::kNeedsRead;
    } else {
      reply().error(error->text);
    }
  }

  std::optional<Error> try_command(const Command& command, bool must_be_cheap) {
    // A write must not fail halfway. Its reply is no larger than the value that it works on.
    std::size_t bytes_max = command.effect == kReads ? kReplyBytesMax : Text::npos;
    if (must_be_cheap) bytes_max = reply_begin_ + kCheapReplyBytes;
    Work& work = database_.work();
    work.max = must_be_cheap ? work.done + kMillisecondOfWork : kWorkMax;
    Call call{
        Arguments(parser_.words()), database_, reply(bytes_max), prng_, answer_, listener_, batch_};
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
    return error;
  }

  Reply reply(std::size_t bytes_max = Text::npos) {
    return {answer_.replies, batch_.protocol, bytes_max};
  }
  std::uint64_t weight() const { return database_.keys().totals().weight; }

  const Batch& batch_;
  Database& database_;
  Listener* listener_;
  synod::Prng prng_;
  RequestParser parser_;
  Answer answer_;
  std::size_t reply_begin_ = 0;  // Of the command that runs.
};

}  // namespace

Answer run_batch(const Batch& batch, Database& database, Listener* listener, std::uint64_t seed) {
  try {
    return BatchRun(batch, database, listener, seed).run();
  } catch (const Error& error) {
    throw std::runtime_error("this program cannot run a batch with " + error.text);
  }
}

}  // namespace store
