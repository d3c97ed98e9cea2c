// Writes files as Synod 0.1 did, for the cases that its stored directories do not have.
#pragma once

#include <algorithm>
#include <cstring>
#include <map>
#include <string>

#include <synod/checksum.hpp>

#include "old_data/old_journal.hpp"

namespace synod::testing {

// Appends records, or the parts of a snapshot.
struct OldBody {
  OldBody& identity(std::uint64_t incarnation) {
    out().u8(0);
    out().u64(incarnation);
    return *this;
  }
  // Nodes 1 to 3. Each has its id as its incarnation.
  OldBody& map(std::uint64_t remembered_rounds) {
    out().varint(3);
    for (std::uint64_t id = 1; id <= 3; ++id) {
      for (const std::uint64_t field : {id, std::uint64_t{7}, std::uint64_t{1}})
        out().varint(field);
      out().text("somewhere");
      out().u64(id);
    }
    for (const std::uint64_t field : {std::uint64_t{0}, std::uint64_t{0}, remembered_rounds}) {
      out().varint(field);
    }
    out().u8(0);
    return *this;
  }
  OldBody& genesis(std::uint64_t remembered_rounds = 100) {
    out().u8(1);
    map(remembered_rounds).out().boolean(true);
    return *this;
  }
  OldBody& accepted(std::uint64_t round, const migrate::OldEntry& entry,
                    std::uint64_t counter = 1) {
    out().u8(3);
    for (const std::uint64_t field : {round, counter, std::uint64_t{9}}) out().varint(field);
    out().u64(9);
    const bool expires = entry.last_round != RoundNum::max();
    out().u8(static_cast<std::uint8_t>(static_cast<int>(entry.kind) | (entry.tag != 0 ? 0x10 : 0) |
                                       (expires ? 0x20 : 0)));
    out().u64(entry.id.high);
    out().u64(entry.id.low);
    if (entry.tag != 0) out().varint(entry.tag);
    if (expires) out().varint(entry.last_round.value());
    out().bytes(entry.payload);
    return *this;
  }
  OldBody& commit_mark(std::uint64_t round) {
    out().u8(5);
    out().varint(round);
    return *this;
  }
  ByteWriter out() { return ByteWriter(bytes); }

  Bytes bytes;
};

class OldWriter {
 public:
  explicit OldWriter(std::uint64_t node) : owner_{.cluster = ClusterId(1), .node = NodeId(node)} {
    last.incarnation = Incarnation(node);
  }

  // With a round, the segment begins with a checkpoint.
  void begin_segment(RoundNum checkpoint = {}) {
    Bytes& file = files[journal_format::segment_name(++last.segment)];
    file.resize(journal_format::kSegmentHeaderBytes);
    put(journal_format::SegmentHeader{.owner = owner_,
                                      .incarnation = last.incarnation,
                                      .sequence = last.segment,
                                      .first_batch = last.number + 1,
                                      .chain = last.checksum,
                                      .file = {}},
        file);
    make_old(file);
    make_old(std::span(file).subspan(journal_format::kHeaderBytes));
    checkpoint_ = checkpoint;
  }
  // The next batch takes the place of the last one.
  void step_back() {
    last.number -= 1;
    last.checksum = last.chain;
  }
  void append(const OldBody& body) {
    Bytes& file = segment();
    last.checkpoint_round = std::exchange(checkpoint_, {});
    last.checkpoint = static_cast<journal_format::Checkpoint>(last.checkpoint_round != RoundNum());
    last.number += 1;
    last.chain = last.checksum;
    last.offset = file.size();
    last.body_bytes = static_cast<std::uint32_t>(body.bytes.size());
    last.body_checksum = crc32c(body.bytes);
    file.resize(file.size() + journal_format::kHeaderBytes);
    last.checksum = put(last, std::span(file).subspan(last.offset));
    ByteWriter(file).raw(body.bytes);
    file.resize(journal_format::aligned(file.size()));
  }
  void write_mark() {
    Bytes& file = files["mark"] = Bytes(journal_format::kMarkFileBytes);
    put(journal_format::Mark{.owner = owner_,
                             .incarnation = last.incarnation,
                             .number = last.number,
                             .segment = last.segment,
                             .checksum = last.checksum},
        file);
    make_old(file);
  }
  void write_snapshot(RoundNum round, std::span<const std::byte> body) {
    Bytes& file = files[journal_format::snapshot_name(round)] = {};
    ByteWriter out(file);
    out.raw(std::as_bytes(std::span(std::string_view("SYNODSNP"))));
    for (const std::uint64_t field :
         {std::uint64_t{0}, owner_.cluster.value(), owner_.node.value(), round.value(),
          std::uint64_t{body.size()}, std::uint64_t{0}, std::uint64_t{crc32c(body)}}) {
      out.u64(field);
    }
    make_old(file);
    out.raw(body);
  }

  [[nodiscard]] Bytes& segment() { return files.at(journal_format::segment_name(last.segment)); }
  [[nodiscard]] absl::StatusOr<migrate::OldJournal> read() const {
    migrate::OldFiles old;
    for (const auto& [name, content] : files) old.names.push_back(name);
    old.read = [this](const std::string& name, std::uint64_t offset, std::uint64_t size) {
      std::span<const std::byte> part = files.at(name);
      part = part.subspan(std::min<std::uint64_t>(offset, part.size()));
      part = part.first(std::min<std::uint64_t>(size, part.size()));
      return Bytes(part.begin(), part.end());
    };
    return migrate::read_old_journal(old);
  }

  std::map<std::string, Bytes> files;
  journal_format::BatchHeader last;

 private:
  static void make_old(std::span<std::byte> header) {
    header[8] = std::byte{2};
    const std::uint32_t sum = crc32c(header.first(60));
    std::memcpy(&header[60], &sum, sizeof(sum));
  }

  journal_format::Owner owner_;
  RoundNum checkpoint_;
};

// A founder's journal, with one batch.
inline OldWriter old_founder(std::uint64_t node, std::uint64_t remembered_rounds = 100) {
  OldWriter writer(node);
  writer.begin_segment();
  writer.append(OldBody().identity(node).genesis(remembered_rounds));
  writer.write_mark();
  return writer;
}

// It remembers the id {0, 1} from round 1.
inline OldBody old_snapshot(std::uint64_t round) {
  OldBody body;
  body.out().u8(1);
  body.out().varint(round);
  body.out().u64(0);
  ByteWriter out = body.map(100).out();
  for (const std::uint64_t field : {0U, 100U, 1U, 1U}) out.varint(field);
  out.u64(0);
  out.u64(1);
  out.u8(1);
  return body;
}

}  // namespace synod::testing
