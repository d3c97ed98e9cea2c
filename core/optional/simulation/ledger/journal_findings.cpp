#include "simulation/ledger/journal_findings.hpp"

#include <algorithm>
#include <variant>

#include "journal/format.hpp"
#include "journal/set_aside.hpp"

namespace synod::simulation {
namespace {

// The journal writes a batch only after the one before it is synced.
void compare_segment(const WrittenFile& written, const Bytes& content, FoundBatch found,
                     JournalFindings& findings) {
  const bool has_header = written.head.is_in(content);
  for (const WrittenBatch& batch : written.batches) {
    const bool is_named = has_header && &batch == written.batches.data();
    if (is_named || batch.extent.is_in(content, journal_format::kHeaderBytes)) {
      findings.proven = std::max(findings.proven, batch.number - 1);
    }
    found.written = &batch;
    found.is_sound = has_header && batch.extent.is_in(content);
    if (!found.is_sound && !batch.is_synced) continue;
    std::vector<FoundBatch>& batches = findings.batches;
    while (!batches.empty() && batches.back().written->number >= batch.number) batches.pop_back();
    batches.push_back(found);
  }
}

// The sound slot with the higher number counts, even if its summary is damaged.
void compare_mark(const WrittenFile& written, const Bytes& content, JournalFindings& findings) {
  std::vector<const WrittenMark*> slots;
  std::uint64_t newest = 0;
  for (const WrittenMark& mark : written.marks) {
    if (!mark.extent.is_in(content, 2 * journal_format::kHeaderBytes)) continue;
    slots.push_back(&mark);
    newest = std::max(newest, mark.number);
  }
  // The journal makes the file after its first batch is synced.
  findings.proven = std::max({findings.proven, newest, std::uint64_t{1}});
  std::erase_if(slots, [newest](const WrittenMark* mark) { return mark->number < newest; });
  std::map<std::uint64_t, bool> is_whole;  // By offset: a torn write leaves two candidates there.
  for (const WrittenMark* mark : slots) {
    const bool matches = mark->extent.is_in(content);
    is_whole[mark->extent.offset] |= matches;
    findings.is_closed = findings.is_closed || (matches && mark->is_closed);
  }
  if (std::ranges::all_of(is_whole, [](const auto& slot) { return slot.second; })) {
    findings.summarised = newest;
  }
}

}  // namespace

std::map<std::string, JournalFiles> journals_of(const SimulatedDisk::Image& image) {
  std::vector<std::string> names;
  for (const auto& [name, content] : image) names.push_back(name);
  const std::string set_of_the_rest = journal_format::incomplete_set(names).value_or("");
  std::map<std::string, JournalFiles> journals;
  for (const std::string& name : names) {
    if (const auto aside = journal_format::set_aside_as(name)) {
      journals[aside->set][aside->name] = name;
    } else if (journal_format::is_of_a_journal(name)) {
      journals[set_of_the_rest][name] = name;
    }
  }
  return journals;
}

bool FoundBatch::has_genesis() const {
  return is_sound && std::ranges::any_of(*written->records, [](const Record& record) {
           return std::holds_alternative<GenesisRecord>(record);
         });
}

std::vector<PlacedEntry> JournalFindings::sound_copies() const {
  std::vector<PlacedEntry> copies;
  for (const FoundBatch& batch : batches) {
    if (!batch.is_sound) continue;
    for (const Record& record : *batch.written->records) {
      if (const auto* const accepted = std::get_if<AcceptedRecord>(&record))
        std::ranges::move(entries_of(accepted->run), std::back_inserter(copies));
      if (const auto* const committed = std::get_if<CommittedRecord>(&record))
        copies.push_back({committed->placed.round, CoordNum(), committed->placed.entry});
    }
  }
  return copies;
}

JournalFindings compare(const WriteLedger& ledger, const SimulatedDisk::Image& image,
                        const JournalFiles& files) {
  JournalFindings findings;
  for (const auto& [name, stored] : files) {
    const WrittenFile& written = ledger.file(stored);
    const Bytes& content = image.at(stored);
    const auto is_there = [&content](const Extent& stray) { return stray.is_in(content); };
    findings.has_strays = findings.has_strays || std::ranges::any_of(written.strays, is_there);
    if (const auto segment = journal_format::segment_sequence(name)) {
      compare_segment(written, content, {.file = stored, .segment = *segment}, findings);
    } else if (const auto round = journal_format::snapshot_round(name)) {
      findings.newest_snapshot = round;
      if (written.head.bytes == content) findings.sound_snapshot = round;
    } else {
      compare_mark(written, content, findings);
    }
  }
  return findings;
}

JournalFindings compare(const WriteLedger& ledger, const SimulatedDisk::Image& image) {
  return compare(ledger, image, journals_of(image)[""]);
}

}  // namespace synod::simulation
