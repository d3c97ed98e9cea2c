// The files of a journal of Synod 0.1. The target writes sound headers, and the input then changes
// them, with or without a right checksum.
#include <cstdlib>

#include "support/allocation_bound.hpp"
#include "support/fuzz_input.hpp"
#include "unit/migrate/old_writer.hpp"

namespace {

using synod::ByteReader;
using synod::Bytes;
using synod::RoundNum;
using synod::journal_format::kHeaderBytes;
using synod::testing::OldBody;
using synod::testing::OldWriter;

void add_old_batch(ByteReader& in, OldWriter& writer) {
  const std::uint8_t choice = in.u8();
  OldBody body;
  if ((choice & 1) == 0) body.identity(1);
  if ((choice & 2) != 0) body.genesis();
  if ((choice & 4) != 0) body.accepted(1, {});
  body.out().raw(synod::testing::take_chunk(in));
  synod::testing::damage(body.bytes, in);
  writer.append(body);
  writer.last.checksum = synod::testing::forge(
      std::span(writer.segment()).subspan(writer.last.offset, kHeaderBytes), in);
  if ((choice & 8) != 0) writer.write_mark();
}

void add_old_snapshot(ByteReader& in, OldWriter& writer) {
  const std::uint64_t round = 1 + (in.u8() % 3);
  OldBody body = synod::testing::old_snapshot(round);
  body.out().raw(synod::testing::take_chunk(in));
  synod::testing::damage(body.bytes, in);
  writer.write_snapshot(RoundNum(round), body.bytes);
}

OldWriter old_files_from(ByteReader& in) {
  OldWriter writer(1);
  for (int segments = in.u8() % 4; segments > 0; --segments) {
    const std::uint8_t choice = in.u8();
    if (choice >= 0x80 && writer.last.number > 0) writer.step_back();
    writer.begin_segment(RoundNum(choice / 4 % 4));
    for (int batches = choice % 4; batches > 0; --batches) add_old_batch(in, writer);
  }
  for (int snapshots = in.u8() % 3; snapshots > 0; --snapshots) add_old_snapshot(in, writer);
  for (auto& [name, file] : writer.files) {
    synod::testing::forge(std::span(file).first(kHeaderBytes), in);
    synod::testing::damage(file, in);
    if (in.u8() >= 0xe0) file.resize(file.size() * in.u8() / 256);
  }
  return writer;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  ByteReader in(std::as_bytes(std::span(input, size)));
  const OldWriter writer = old_files_from(in);
  std::size_t bytes = 0;
  for (const auto& [name, file] : writer.files) bytes += file.size();
  // A commit mark of two bytes becomes a whole Record: twice in the vector of its batch, and three
  // times while the journal's vector grows. The constant is for the names of files, and the flaws.
  const synod::testing::AllocationBound bound(
      bytes, {.factor = 16 + (5 * sizeof(synod::Record) / 2), .constant = 4096});
  const absl::StatusOr<synod::migrate::OldJournal> journal = writer.read();
  if (!journal.ok()) return 0;
  if (journal->is_damaged && journal->flaws.empty()) std::abort();
  for (const synod::Record& record : journal->records) {
    if (const auto* const accepted = std::get_if<synod::AcceptedRecord>(&record)) {
      (void)synod::migrate::readmit_in(synod::migrate::carried_by(accepted->run.entries[0]));
    }
  }
  return 0;
}
