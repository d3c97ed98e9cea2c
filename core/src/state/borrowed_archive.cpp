// Lends each thread's archives to one value after the other (guarded::Borrowed).
#include <array>
#include <cstddef>
#include <memory>
#include <new>
#include <span>
#include <utility>

#include <cereal/version.hpp>

#include <synod/guarded_archive.hpp>

namespace synod::guarded {

// Asks an archive whether cereal keeps anything of the last value. Only a specialisation of one of
// cereal's own functions can see its tables.
struct BlankQuestion {
  bool is_blank = false;
};

}  // namespace synod::guarded

// Another version may have other tables, so there each value gets a new archive.
#if CEREAL_VERSION == 10302

template <>
template <>
inline void
cereal::OutputArchive<synod::GuardedOutputArchive, cereal::AllowEmptyClassElision>::process(
    synod::guarded::BlankQuestion& head) {
  head.is_blank = itsVersionedTypes.empty() && itsBaseClassSet.empty() && itsDeferments.empty() &&
                  itsSharedPointerMap.empty() && itsPolymorphicTypeMap.empty();
}

template <>
template <>
inline void
cereal::InputArchive<synod::GuardedInputArchive, cereal::AllowEmptyClassElision>::process(
    synod::guarded::BlankQuestion& head) {
  head.is_blank = itsVersionedTypes.empty() && itsBaseClassSet.empty() && itsDeferments.empty() &&
                  itsSharedPointerMap.empty() && itsPolymorphicTypeMap.empty();
}

#endif

namespace synod::guarded {
namespace {

// It needs no destructor, because a blank archive owns no memory. So values can still be written
// while a thread or the program ends.
template <class Archive>
struct KeptArchive {
  alignas(Archive) std::array<std::byte, sizeof(Archive)> room = {};
  Archive* archive = nullptr;  // In `room`.
  bool is_lent = false;
};

template <class Archive>
KeptArchive<Archive>& kept_archive() {
  static constinit thread_local KeptArchive<Archive> kept;
  return kept;
}

// A value may write or read another one in its own serialize().
template <class Archive, class Medium>
[[gnu::noinline]] void make_archive(Archive*& made, Medium medium, StateVersion version) {
  KeptArchive<Archive>& kept = kept_archive<Archive>();
  if (kept.is_lent) {
    made = new Archive(medium, version);
    return;
  }
  made = kept.archive = new (kept.room.data()) Archive(medium, version);
  kept.is_lent = true;
}

template <class Archive>
[[gnu::noinline]] void destroy_archive(Archive* archive) noexcept {
  KeptArchive<Archive>& kept = kept_archive<Archive>();
  if (archive == kept.archive) {
    std::destroy_at(std::exchange(kept.archive, nullptr));
  } else {
    delete archive;
  }
}

}  // namespace

template <class Archive, class Medium>
Borrowed<Archive, Medium>::Borrowed(Medium medium, StateVersion version)
    : archive_(kept_archive<Archive>().archive) {
  if (archive_ == nullptr || kept_archive<Archive>().is_lent) {
    make_archive<Archive, Medium>(archive_, medium, version);
    return;
  }
  kept_archive<Archive>().is_lent = true;
  archive_->restart(medium, version);
}

template <class Archive, class Medium>
Borrowed<Archive, Medium>::~Borrowed() {
  KeptArchive<Archive>& kept = kept_archive<Archive>();
  BlankQuestion question;
  if (archive_ == kept.archive) {
    kept.is_lent = false;
#if CEREAL_VERSION == 10302
    (*archive_)(question);
#endif
  }
  if (!question.is_blank) destroy_archive(archive_);
}

template class Borrowed<GuardedOutputArchive, Bytes&>;
template class Borrowed<GuardedInputArchive, std::span<const std::byte>>;

}  // namespace synod::guarded
