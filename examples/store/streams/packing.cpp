// A stream in a snapshot: a row of small items, so that a piece can end after any of them.
#include "store/streams/stream.hpp"

namespace store {
namespace {

using synod::ByteReader;
using synod::ByteWriter;

// A consumer belongs to the group before it, and a pending entry to the consumer before it.
enum class Item : std::uint8_t { kHead, kBlock, kGroup, kConsumer, kPending };

class StreamPacker {
 public:
  explicit StreamPacker(const Stream& stream)
      : stream_(&stream),
        block_(stream.entries.blocks().begin()),
        next_group_(stream.groups.all().begin()) {}

  std::string operator()(std::size_t bytes) {
    synod::Bytes part;
    while (part.size() < bytes && write_next(ByteWriter(part))) {
    }
    return std::string(as_text(part));
  }

 private:
  static ByteWriter begin(Item item, ByteWriter out) {
    out.u8(static_cast<std::uint8_t>(item));
    return out;
  }

  bool write_next(ByteWriter out) {
    if (!std::exchange(has_begun_, true)) {
      write_head(begin(Item::kHead, out));
    } else if (block_ != stream_->entries.blocks().end()) {
      StreamEntries::write_block(*block_++, begin(Item::kBlock, out));
    } else if (consumer_ != nullptr && next_pending_ != consumer_->pending.end()) {
      write_pending(begin(Item::kPending, out));
    } else if (group_ != nullptr && next_consumer_ != group_->consumers().end()) {
      write_consumer(begin(Item::kConsumer, out));
    } else if (next_group_ != stream_->groups.all().end()) {
      write_group(begin(Item::kGroup, out));
    } else {
      return false;
    }
    return true;
  }

  void write_head(ByteWriter out) const {
    stream_->last_id.write(out);
    stream_->highest_deleted.write(out);
    out.varint(stream_->entries_added);
  }

  void write_group(ByteWriter out) {
    out.text(next_group_->first);
    group_ = &next_group_++->second;
    next_consumer_ = group_->consumers().begin();
    group_->last_delivered.write(out);
    out.boolean(group_->entries_read.has_value());
    if (group_->entries_read.has_value()) out.varint(*group_->entries_read);
  }

  void write_consumer(ByteWriter out) {
    consumer_ = &next_consumer_++->second;
    next_pending_ = consumer_->pending.begin();
    out.text(*consumer_->name);
    out.varint(consumer_->seen);
  }

  void write_pending(ByteWriter out) {
    const StreamId id = *next_pending_++;
    const ConsumerGroup::Delivery& delivery = group_->pending().at(id);
    id.write(out);
    out.varint(delivery.time);
    out.varint(delivery.count);
  }

  const Stream* stream_;
  bool has_begun_ = false;
  StreamEntries::Blocks::const_iterator block_;
  Stream::Groups::ByName::const_iterator next_group_;
  const ConsumerGroup* group_ = nullptr;
  ConsumerGroup::Consumers::const_iterator next_consumer_;
  const ConsumerGroup::Consumer* consumer_ = nullptr;
  absl::btree_set<StreamId>::const_iterator next_pending_;
};

Time read_time(ByteReader& in) {
  const auto time = static_cast<Time>(in.varint());
  if (time < 0) in.fail();
  return time;
}

// Names come in ascending order, so the last of a map is the one that was read last.
Text read_next_name(ByteReader& in, const auto& earlier) {
  const Text name = in.text(kStreamNameBytesMax);
  if (!earlier.empty() && name <= earlier.rbegin()->first) in.fail();
  return name;
}

void read_head(ByteReader& in, Stream& stream) {
  stream.last_id = StreamId::read(in);
  stream.highest_deleted = StreamId::read(in);
  stream.entries_added = in.varint();
  if (stream.entries.size() > 0) in.fail();
}

void read_block(ByteReader& in, Stream& stream) {
  stream.entries.read_block(in);
  if (in.ok() && stream.entries.last()->id > stream.last_id) in.fail();
}

void read_group(ByteReader& in, Stream& stream) {
  stream.groups.change(read_next_name(in, stream.groups.all()), [&in](ConsumerGroup& group) {
    group.last_delivered = StreamId::read(in);
    if (in.boolean()) group.entries_read = in.varint();
  });
}

void read_consumer(ByteReader& in, ConsumerGroup& group) {
  const Text name = read_next_name(in, group.consumers());
  group.see(name, read_time(in));
}

void read_pending(ByteReader& in, ConsumerGroup& group) {
  const StreamId id = StreamId::read(in);
  const Time time = read_time(in);
  if (group.consumers().empty() || group.delivery(id) != nullptr) return in.fail();
  group.deliver(id, group.consumers().rbegin()->first, time, in.varint());
}

}  // namespace

std::function<std::string(std::size_t)> packer_for(const Stream& stream) {
  return StreamPacker(stream);
}

void read_element(ByteReader& in, Stream& stream) {
  const Item item{in.u8()};
  if (item == Item::kHead) return read_head(in, stream);
  if (item == Item::kBlock) return read_block(in, stream);
  if (item == Item::kGroup) return read_group(in, stream);
  if (item > Item::kPending || stream.groups.all().empty()) return in.fail();
  stream.groups.change(stream.groups.all().rbegin()->first, [&](ConsumerGroup& group) {
    item == Item::kConsumer ? read_consumer(in, group) : read_pending(in, group);
  });
}

}  // namespace store
