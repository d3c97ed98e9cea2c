// The entries of one stream. New ids come from the time of the batch, never from a clock.
#include "store/streams/commands.hpp"

namespace store {
namespace {

// The options of XTRIM, which XADD has too.
class TrimOptions {
 public:
  // Returns whether the next word was such an option.
  bool take(Call& call) {
    if (call.accept("limit", 1)) {
      limit_ = call.integer();
      require(*limit_ >= 0, "ERR The LIMIT argument must be >= 0.");
      return true;
    }
    const bool is_by_length = call.accept("maxlen", 1);
    if (!is_by_length && !call.accept("minid", 1)) return false;
    require(!trim_.has_value(),
            "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
    trim_ = Trim{.is_approximate = call.accept("~", 1)};
    if (!trim_->is_approximate) call.accept("=", 1);
    if (is_by_length) {
      const std::int64_t length = call.integer();
      require(length >= 0, "ERR The MAXLEN argument must be >= 0.");
      trim_->length_max = length;
    } else {
      trim_->lowest = to_id(call.next());
    }
    return true;
  }

  std::optional<Trim> finish(bool is_required) {
    require(trim_.has_value() || limit_.value_or(0) == 0,
            "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
    require(trim_.has_value() || !is_required,
            "ERR syntax error, XTRIM must be called with a trimming strategy");
    const bool is_approximate = trim_.has_value() && trim_->is_approximate;
    require(is_approximate || !limit_.has_value(),
            "ERR syntax error, LIMIT cannot be used without the special ~ option");
    if (is_approximate && limit_ != 0) trim_->removed_max = limit_.value_or(10'000);
    return trim_;
  }

 private:
  std::optional<Trim> trim_;
  std::optional<std::int64_t> limit_;
};

// The work counts afterwards, and so is never refused: it is less than that of adding the entries.
std::size_t trim_entries(Call& call, Edit<Stream>& stream, const Trim& trim) {
  const std::size_t blocks = stream->entries.blocks().size();
  const std::size_t removed = stream.trim(trim);
  call.database.work().done += kStep * (1 + blocks - stream->entries.blocks().size());
  return removed;
}

// "5-3", "5-*" or "*".
struct WantedId {
  std::optional<StreamId> id = {};
  bool has_sequence = false;

  static WantedId of(Text word) {
    if (word == "*") return {};
    if (!word.ends_with("-*")) return {to_id(word), true};
    return {to_id(std::string(word.substr(0, word.size() - 1)) + '0'), false};
  }

  [[nodiscard]] StreamId after(StreamId last, Time now) const {
    require(last != kHighestId,
            "ERR The stream has exhausted the last possible ID, unable to add more items");
    if (!id.has_value()) return std::max(StreamId{static_cast<std::uint64_t>(now)}, *last.next());
    StreamId chosen = *id;
    if (!has_sequence && chosen.time == last.time) chosen.sequence = last.sequence + 1;
    require(chosen > last,
            "ERR The ID specified in XADD is equal or smaller than the target stream top item");
    return chosen;
  }
};

void xadd(Call& call) {
  const Text key = call.next();
  TrimOptions options;
  bool must_exist = false;
  while (options.take(call) || call.flag("nomkstream", must_exist)) {
  }
  const WantedId wanted = call.left() > 0 ? WantedId::of(call.next()) : WantedId();
  const std::optional<Trim> trim = options.finish(false);
  call.check_arity(call.left() > 0 && call.left() % 2 == 0);
  require(!wanted.has_sequence || wanted.id != kLowestId,
          "ERR The ID specified in XADD must be greater than 0-0");
  if (must_exist && find_stream(call, key) == nullptr) return call.reply.null();
  call.database.work().spend(2 * kStep);
  auto stream = call.database.edit<Stream>(key);
  const StreamId id = wanted.after(stream->last_id, call.database.now());
  stream.append(id, call.rest());
  if (trim.has_value()) trim_entries(call, stream, *trim);
  stream.commit();
  call.reply.string(id.text());
}

void xtrim(Call& call) {
  const Text key = call.next();
  TrimOptions options;
  while (call.left() > 0) require(options.take(call), kSyntaxError);
  const Trim trim = *options.finish(true);
  auto stream = call.database.edit<Stream>(key);
  const std::size_t removed = trim_entries(call, stream, trim);
  if (removed > 0) stream.commit();
  call.reply.integer(removed);
}

void xdel(Call& call) {
  const Text key = call.next();
  if (find_stream(call, key) == nullptr) return call.reply.integer(0);
  const std::vector<StreamId> ids = to_ids(call.rest());
  call.database.work().spend(kIdWork * ids.size());
  auto stream = call.database.edit<Stream>(key);
  std::size_t deleted = 0;
  for (const StreamId id : ids) deleted += stream.erase(id);
  if (deleted > 0) stream.commit();
  call.reply.integer(deleted);
}

void xsetid(Call& call) {
  const Text key = call.next();
  const StreamId id = to_id(call.next());
  std::optional<std::int64_t> added;
  StreamId deleted;
  while (call.left() > 0) {
    if (call.accept("entriesadded", 1)) {
      added = call.integer();
      require(*added >= 0, "ERR entries_added must be positive");
      continue;
    }
    call.expect("maxdeletedid", 1);
    deleted = to_id(call.next());
    require(deleted <= id,
            "ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
  }
  require(find_stream(call, key) != nullptr, kNoSuchKey);
  call.database.work().spend(kIdWork);
  auto stream = call.database.edit<Stream>(key);
  require(id >= stream->entries.last().value_or(StreamEntry()).id,
          "ERR The ID specified in XSETID is smaller than the target stream top item");
  require(!added.has_value() || std::cmp_greater_equal(*added, stream->entries.size()),
          "ERR The entries_added specified in XSETID is smaller than the target stream length");
  stream.set_history(id, deleted != kLowestId ? deleted : stream->highest_deleted,
                     added.has_value() ? *added : stream->entries_added);
  stream.commit();
  call.reply.ok();
}

void xlen(Call& call) { call.reply.integer(call.database.read<Stream>(call[1]).entries.size()); }

template <bool kIsReversed>
void xrange(Call& call) {
  const Text key = call.next();
  const Words ends = call.next(2);
  IdRange range{to_low_id(ends[kIsReversed]), to_high_id(ends[!kIsReversed]), SIZE_MAX,
                kIsReversed};
  while (call.accept("count", 1)) range.count_max = std::max<std::int64_t>(call.integer(), 0);
  call.finish();
  const Stream* stream = find_stream(call, key);
  if (stream == nullptr) return call.reply.array(0);
  if (range.count_max == 0) return call.reply.null_array();
  ReplyBudget budget(call);
  reply_entries(call.reply, entries_in(*stream, range, &budget));
}

}  // namespace

Commands stream_entry_commands() {
  return {
      {"xadd", -5, kGrows, xadd, {}, kStreams},
      {"xdel", -3, kWrites, xdel, {}, kStreams},
      {"xlen", 2, kReads, xlen, {}, kStreams},
      {"xrange", -4, kReads, xrange<false>, {}, kStreams},
      {"xrevrange", -4, kReads, xrange<true>, {}, kStreams},
      {"xsetid", -3, kGrows, xsetid, {}, kStreams},
      {"xtrim", -4, kWrites, xtrim, {}, kStreams},
  };
}

}  // namespace store
