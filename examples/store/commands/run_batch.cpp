#include "store/commands/run_batch.hpp"

#include <stdexcept>

#include "store/commands/command.hpp"

namespace store {
namespace {

constexpr std::size_t kRepliesPerBatch = 1u << 20;  // In bytes.
constexpr Text kOutOfMemory = "OOM command not allowed when used memory > 'maxmemory'.";

class BatchRun {
 public:
  BatchRun(const Batch& batch, Database& database, Listener* listener, std::uint64_t seed)
      : batch_(batch), database_(database), listener_(listener), prng_(seed) {}

  Answer run() && {
    batch_.is_transaction ? run_transaction() : run_pipeline();
    return std::move(answer_);
  }

 private:
  void run_pipeline() {
    for (Text rest = batch_.requests; !rest.empty() && answer_.replies.size() < kRepliesPerBatch;) {
      run_command(take_command(rest), batch_.memory_max);
      if (answer_.needs_log || !answer_.wait.keys.empty()) return;
      ++answer_.count;
      answer_.consumed = batch_.requests.size() - rest.size();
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
      if (database_.keys().has_changed(watch, database_.now())) return reply().null_array();
    }
    reply().array(count);
    // A transaction that has begun may exceed the limit, but it must not use up all memory.
    const std::uint64_t memory_max = std::max(batch_.memory_max, weight() + 8 * kStringBytesMax);
    for (Text rest = batch_.requests; !rest.empty() && !answer_.needs_log;) {
      run_command(take_command(rest), memory_max);
    }
    if (answer_.needs_log) answer_ = {.needs_log = true};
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
    const std::size_t begin = answer_.replies.size();
    if (command == nullptr || command->effect == kPublishes) answer_.gaps.push_back(begin);
    if (command == nullptr) return;
    // A write must not fail halfway. Its reply is no larger than the value that it works on.
    const std::size_t bytes_max = command->effect == kReads ? kReplyBytesMax : Text::npos;
    Call call{Arguments(parser_.words()), database_, reply(bytes_max), prng_, answer_, listener_,
              !batch_.is_transaction};
    try {
      require(command->effect != kGrows || weight() <= memory_max, kOutOfMemory);
      command->run(call);
      require(begin <= kReplyBytesMax || answer_.replies.size() - begin < 100,
              "APPLIED the command ran, but the transaction's replies exceed 128 MiB");
    } catch (const Error& error) {
      answer_.replies.resize(begin);
      reply().error(error.text);
    } catch (const NeedsLog&) {
      answer_.replies.resize(begin);
      answer_.needs_log = true;
    }
    database_.release();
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
