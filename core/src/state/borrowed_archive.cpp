// Lends each thread's archives to one value after the other (guarded::Borrowed).
#include <array>
#include <cstddef>
#include <cstdint>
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
  enum class Room : std::uint8_t { kEmpty, kReady, kLent };

  // The address is computed, not stored: each field of a value would have to wait for its load.
  [[nodiscard]] Archive* archive() {
    return std::launder(reinterpret_cast<Archive*>(bytes.data()));
  }
  [[nodiscard]] bool is(const Archive* other) const {
    return static_cast<const void*>(other) == bytes.data();
  }

  alignas(Archive) std::array<std::byte, sizeof(Archive)> bytes = {};
  Room room = Room::kEmpty;
};

template <class Archive>
KeptArchive<Archive>& kept_archive() {
  static constinit thread_local KeptArchive<Archive> kept;
  return kept;
}

// A value may write or read another one in its own serialize().
template <class Archive, class Medium>
Archive* make_archive(Medium medium, StateVersion version) {
  using Room = KeptArchive<Archive>::Room;
  KeptArchive<Archive>& kept = kept_archive<Archive>();
  if (kept.room == Room::kLent) return new Archive(medium, version);
  auto* const made = new (kept.bytes.data()) Archive(medium, version);
  kept.room = Room::kLent;
  return made;
}

template <class Archive>
void destroy_archive(Archive* archive) noexcept {
  KeptArchive<Archive>& kept = kept_archive<Archive>();
  if (kept.is(archive)) {
    std::destroy_at(archive);
    kept.room = KeptArchive<Archive>::Room::kEmpty;
  } else {
    delete archive;
  }
}

}  // namespace

template <class Archive, class Medium>
Archive* Borrowed<Archive, Medium>::borrow(Medium medium, StateVersion version) {
  using Room = KeptArchive<Archive>::Room;
  KeptArchive<Archive>& kept = kept_archive<Archive>();
  if (kept.room != Room::kReady) return make_archive<Archive, Medium>(medium, version);
  kept.room = Room::kLent;
  kept.archive()->restart(medium, version);
  return kept.archive();
}

template <class Archive, class Medium>
void Borrowed<Archive, Medium>::give_back(Archive* archive) noexcept {
  KeptArchive<Archive>& kept = kept_archive<Archive>();
  BlankQuestion question;
#if CEREAL_VERSION == 10302
  if (kept.is(archive)) (*archive)(question);
#endif
  if (!question.is_blank) return destroy_archive(archive);
  kept.room = KeptArchive<Archive>::Room::kReady;
}

template class Borrowed<GuardedOutputArchive, Bytes&>;
template class Borrowed<GuardedInputArchive, std::span<const std::byte>>;

}  // namespace synod::guarded
