#include "store/streams/commands.hpp"

#include <cerrno>

namespace store {
namespace {

constexpr Text kInvalidId = "ERR Invalid stream ID specified as stream command argument";

// As in Redis, this also takes "+1", "01" and " 1".
std::optional<std::uint64_t> parse_part(const std::string& text) {
  if (text.empty() || parse_integer(text).value_or(0) < 0) return std::nullopt;
  char* end = nullptr;
  errno = 0;
  const std::uint64_t number = std::strtoull(text.c_str(), &end, 10);
  return *end == '\0' && errno == 0 ? std::optional(number) : std::nullopt;
}

bool is_open(Text word) { return word.size() > 1 && word.starts_with('('); }

std::string quoted(Text word) { return "'" + excerpt(word, kInlineBytesMax) + "'"; }

}  // namespace

std::optional<StreamId> parse_id(Text word, std::uint64_t sequence) {
  if (word.size() > 127) return std::nullopt;
  const std::string text = excerpt(word);
  const std::size_t dash = text.find('-');
  const auto first = parse_part(text.substr(0, dash));
  const auto second = dash == Text::npos ? sequence : parse_part(text.substr(dash + 1));
  if (!first.has_value() || !second.has_value()) return std::nullopt;
  return StreamId{*first, *second};
}

StreamId to_id(Text word, std::uint64_t sequence) {
  const std::optional<StreamId> id = parse_id(word, sequence);
  require(id.has_value(), kInvalidId);
  return *id;
}

StreamId to_id_or_edge(Text word, std::uint64_t sequence) {
  if (word == "-") return kLowestId;
  return word == "+" ? kHighestId : to_id(word, sequence);
}

std::vector<StreamId> to_ids(Words words) {
  std::vector<StreamId> ids;
  for (const Text word : words) ids.push_back(to_id(word));
  return ids;
}

StreamId to_low_id(Text word) {
  if (!is_open(word)) return to_id_or_edge(word);
  const std::optional<StreamId> id = to_id(word.substr(1)).next();
  require(id.has_value(), "ERR invalid start ID for the interval");
  return *id;
}

StreamId to_high_id(Text word) {
  if (!is_open(word)) return to_id_or_edge(word, UINT64_MAX);
  const std::optional<StreamId> id = to_id(word.substr(1), UINT64_MAX).previous();
  require(id.has_value(), "ERR invalid end ID for the interval");
  return *id;
}

Text to_new_name(Text word) {
  static_assert(kStreamNameBytesMax == 1024);
  require(word.size() <= kStreamNameBytesMax,
          "ERR the name of a group or a consumer may have at most 1024 bytes");
  return word;
}

void run_subcommand(Call& call, std::span<const Subcommand> subcommands) {
  const Text word = call.next();
  const auto check_arity = [&](int arity) {
    if (has_arity(call.words(), arity)) return;
    fail("ERR wrong number of arguments for '" + lower(call[0]) + '|' + lower(word) + "' command");
  };
  for (const Subcommand& each : subcommands) {
    if (!is(word, each.name)) continue;
    check_arity(each.arity);
    return each.run(call);
  }
  require(is(word, "help"),
          "ERR unknown subcommand '" + excerpt(word) + "'. Try " + upper(call[0]) + " HELP.");
  check_arity(2);
  call.reply.array(1 + subcommands.size());
  call.reply.status(upper(call[0]) + " has these subcommands:");
  for (const Subcommand& each : subcommands) {
    call.reply.status(upper(each.name) + ' ' + std::string(each.usage));
  }
}

void fail_subcommand(const Call& call) {
  fail("ERR unknown subcommand or wrong number of arguments for '" + excerpt(call[1]) + "'. Try " +
       upper(call[0]) + " HELP.");
}

const Stream* find_stream(Call& call, Text key) {
  return call.database.find(key) != nullptr ? &call.database.read<Stream>(key) : nullptr;
}

const ConsumerGroup& group_at(Call& call, Text key, Text name, Text context) {
  if (const ConsumerGroup* group = call.database.read<Stream>(key).groups.find(name)) return *group;
  fail("NOGROUP No such key " + quoted(key) + " or consumer group " + quoted(name) +
       std::string(context));
}

const ConsumerGroup& group_in(const Stream& stream, Text key, Text name) {
  if (const ConsumerGroup* group = stream.groups.find(name)) return *group;
  fail("NOGROUP No such consumer group " + quoted(name) + " for key name " + quoted(key));
}

void change_group(Call& call, Text key, Text name,
                  const std::function<void(const Stream&, ConsumerGroup&)>& change) {
  auto stream = call.database.edit<Stream>(key);
  stream.change_group(name, [&](ConsumerGroup& group) { change(*stream, group); });
  stream.commit();
}

void ReplyBudget::add(std::uint64_t work, std::size_t bytes) {
  work_.spend(work + bytes);
  bytes_ += bytes;
  if (bytes_ > kReplyBytesMax) throw Error{std::string(kReplyTooLarge), true};
}

std::vector<StreamEntry> entries_in(const Stream& stream, const IdRange& range,
                                    ReplyBudget* budget) {
  std::vector<StreamEntry> found;
  if (budget != nullptr) budget->add(kIdWork, 0);
  const auto take = [&](const StreamEntry& entry) {
    if (budget != nullptr) budget->add(entry);
    found.push_back(entry);
    return found.size() < range.count_max;
  };
  range.is_reversed ? stream.entries.visit_down(range.low, range.high, take)
                    : stream.entries.visit_up(range.low, range.high, take);
  return found;
}

void reply_entry(Reply& reply, const StreamEntry& entry) {
  reply.array(2);
  reply.string(entry.id.text());
  if (entry.word_count == 0) return reply.null_array();
  reply.array(entry.word_count);
  for (synod::ByteReader in(entry.packed_words); in.left() > 0;) reply.string(in.text(in.left()));
}

void reply_entries(Reply& reply, const std::vector<StreamEntry>& entries) {
  reply.array(entries.size());
  for (const StreamEntry& entry : entries) reply_entry(reply, entry);
}

}  // namespace store
