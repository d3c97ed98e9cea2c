#include "journal/follow/catalog_survey.hpp"

#include <memory>
#include <utility>

#include "journal/follow/kept_format.hpp"
#include "journal/steps.hpp"

namespace synod::follow {
namespace {

using journal_format::HeaderKind;

constexpr std::size_t kFileStartBytes =
    journal_format::kSegmentHeaderBytes + journal_format::kHeaderBytes;

struct CatalogSurvey {
  journal_format::Owner owner;
  Incarnation memory;
  Surveyed found = {};

  // A file that cannot be read may be sound, so it stays. But a head counts even then.
  void add(const std::string& name, absl::StatusOr<Bytes> read) {
    const std::optional<RoundNum> round = head_round(name);
    if (!read.ok() && !round.has_value()) return;
    const Bytes start = std::move(read).value_or(Bytes());
    const bool is_useful = round.has_value() ? add_head(*round, start) : add_segment(name, start);
    if (!is_useful && is_kept_file(name)) found.useless.push_back(name);
  }

  // A damaged head stays: readers must know that there was a snapshot.
  bool add_head(RoundNum round, std::span<const std::byte> start) {
    journal_format::SnapshotHeader header;
    const bool is_sound =
        start.size() >= kHeadStartBytes && journal_format::get(start, header) == HeaderKind::kSound;
    if (is_sound ? header.owner != owner || header.memory != memory : memory == Incarnation()) {
      return false;
    }
    found.catalog.digests[round] =
        is_sound ? ByteReader(start.subspan(journal_format::kHeaderBytes)).u64() : 0;
    if (is_sound)
      found.catalog.head_bytes[round] = journal_format::kHeaderBytes + header.body_bytes;
    return true;
  }

  bool add_segment(const std::string& name, std::span<const std::byte> start) {
    const std::optional<KeptSegmentName> kept = kept_segment(name);
    const auto sequence =
        kept.has_value() ? kept->sequence : journal_format::segment_sequence(name);
    journal_format::SegmentHeader header;
    journal_format::BatchHeader first;
    const bool is_sound =
        start.size() == kFileStartBytes &&
        journal_format::get(start, header) == HeaderKind::kSound &&
        journal_format::get(start.subspan(journal_format::kSegmentHeaderBytes), first);
    if (!is_sound || header.owner != owner || header.incarnation != memory) return false;
    CatalogSegment segment{name, header.first_batch};
    if (first.checkpoint != journal_format::Checkpoint::kNone || first.number == 1) {
      segment.begins_after = first.checkpoint_round;
    }
    if (kept.has_value()) segment.kept_bytes = kept->bytes;
    return header.sequence == sequence &&
           found.catalog.segments.emplace(header.sequence, std::move(segment)).second;
  }
};

journal_format::Step read_start(FileSystem& files, const std::string& name,
                                const std::shared_ptr<CatalogSurvey>& survey) {
  return [&files, name, survey](FileSystem::Done next) {
    files.read_part(name, 0, kFileStartBytes,
                    [name, survey, next = std::move(next)](absl::StatusOr<Bytes> start) mutable {
                      survey->add(name, std::move(start));
                      next(absl::OkStatus());
                    });
  };
}

std::vector<journal_format::Step> read_starts(FileSystem& files,
                                              const std::vector<std::string>& names,
                                              std::uint64_t last_segment,
                                              const std::shared_ptr<CatalogSurvey>& survey) {
  std::vector<journal_format::Step> steps;
  for (const std::string& name : names) {
    if (name == kBeginningName) survey->found.catalog.has_beginning = true;
    const std::optional<std::uint64_t> sequence = journal_format::segment_sequence(name);
    if (sequence.has_value() ? *sequence <= last_segment : is_kept_file(name)) {
      steps.push_back(read_start(files, name, survey));
    }
  }
  return steps;
}

}  // namespace

void survey_catalog(const journal_format::JournalParts& parts, const journal_format::Tail& tail,
                    absl::AnyInvocable<void(Surveyed)> done) {
  const auto survey = std::make_shared<CatalogSurvey>(CatalogSurvey{parts.owner, tail.incarnation});
  survey->found.catalog.last_batch = tail.batch;
  parts.files.list(
      [&files = parts.files, own = parts.segments, last = tail.segment, survey,
       done = std::move(done)](absl::StatusOr<std::vector<std::string>> names) mutable {
        // A journal that runs already may be removing some segments.
        const auto is_going = [&own](const std::string& name) {
          return journal_format::segment_sequence(name).has_value() && !own->files().contains(name);
        };
        if (names.ok()) std::erase_if(*names, is_going);
        auto steps =
            read_starts(files, std::move(names).value_or(std::vector<std::string>()), last, survey);
        journal_format::run_in_turn(
            std::move(steps), [survey, done = std::move(done)](const absl::Status& /*ok*/) mutable {
              done(std::move(survey->found));
            });
      });
}

}  // namespace synod::follow
