// What the commands for streams have in common.
#pragma once

#include "store/commands/shared.hpp"

namespace store {

// Each comes from the file of its name, without "stream_".
Commands stream_entry_commands();
Commands stream_group_commands();
Commands stream_info_commands();
Commands stream_pending_commands();
Commands stream_read_commands();

// The state version that brought streams.
inline constexpr synod::StateVersion kStreams = 1;

// --- Arguments ---

// "5-3", or "5" with the given sequence number.
[[nodiscard]] std::optional<StreamId> parse_id(Text word, std::uint64_t sequence = 0);
[[nodiscard]] StreamId to_id(Text word, std::uint64_t sequence = 0);
// Also takes "-" and "+".
[[nodiscard]] StreamId to_id_or_edge(Text word, std::uint64_t sequence = 0);
[[nodiscard]] std::vector<StreamId> to_ids(Words words);
// The first and the last id of a range. "(" excludes the id that follows it.
[[nodiscard]] StreamId to_low_id(Text word);
[[nodiscard]] StreamId to_high_id(Text word);
// Checks the name of a group or a consumer that the command may create.
[[nodiscard]] Text to_new_name(Text word);

struct Subcommand {
  Text name;
  int arity;
  void (*run)(Call&);
  Text usage;  // For HELP.
};
void run_subcommand(Call& call, std::span<const Subcommand> subcommands);
[[noreturn]] void fail_subcommand(const Call& call);

// --- Keys and groups ---

// Null if the key is missing.
[[nodiscard]] const Stream* find_stream(Call& call, Text key);
// These throw NOGROUP, in the two wordings of Redis.
[[nodiscard]] const ConsumerGroup& group_at(Call& call, Text key, Text name, Text context = "");
const ConsumerGroup& group_in(const Stream& stream, Text key, Text name);
// Adds the stream and the group if they are new. `change` must not throw.
void change_group(Call& call, Text key, Text name,
                  const std::function<void(const Stream&, ConsumerGroup&)>& change);

// --- Entries ---

// The search for one id among the entries and in a group.
inline constexpr std::uint64_t kIdWork = 8 * kStep;

// Counts the work and the bytes of a reply in advance, because a write must not fail halfway.
class ReplyBudget {
 public:
  explicit ReplyBudget(Call& call) : work_(call.database.work()) {}

  void add(const StreamEntry& entry) {
    add(kStep, 32 + 8 * entry.word_count + entry.packed_words.size());
  }
  void add(std::uint64_t work, std::size_t bytes);

 private:
  Work& work_;
  std::size_t bytes_ = 0;
};

struct IdRange {
  StreamId low = kLowestId, high = kHighestId;
  std::size_t count_max = SIZE_MAX;
  bool is_reversed = false;
};
// Without a budget, it cannot fail.
[[nodiscard]] std::vector<StreamEntry> entries_in(const Stream& stream, const IdRange& range,
                                                  ReplyBudget* budget);
// An entry without words stands for one that has been deleted.
void reply_entry(Reply& reply, const StreamEntry& entry);
void reply_entries(Reply& reply, const std::vector<StreamEntry>& entries);

}  // namespace store
