#include "sqlite/checks/version_file.hpp"

#include <type_traits>

#include <synod/checksum.hpp>

namespace synod::detail {
namespace {

constexpr std::uint32_t kVersionsMagic = 0x31565053;  // "SPV1"
// The header has a block to itself.
constexpr std::uint64_t kFirstVersionOffset = 4096;

struct StoredVersionHeader {
  std::uint32_t magic = 0;
  std::uint32_t checksum = 0;
  VersionHeader header = {};
};
static_assert(std::has_unique_object_representations_v<StoredVersionHeader>);

std::uint32_t checksum_of_header(const VersionHeader& header) {
  return crc32c(std::as_bytes(std::span(&header, 1)));
}

std::uint64_t offset_of_version(std::uint32_t number) {
  return kFirstVersionOffset + sizeof(std::uint32_t) * (number - 1);
}

InodeBirth inode_birth_of(const std::string& path) {
  struct statx found = {};
  if (::statx(AT_FDCWD, path.c_str(), 0, STATX_INO | STATX_BTIME, &found) != 0) {
    database::fail_on_file("look for", path);
  }
  if ((found.stx_mask & STATX_BTIME) == 0) return {found.stx_ino, 0};
  return {found.stx_ino,
          std::uint64_t(found.stx_btime.tv_sec) * 1'000'000'000 + found.stx_btime.tv_nsec};
}

}  // namespace

VersionFile::VersionFile(const std::string& database, int flags)
    : database_(database),
      file_(database + kVersionsSuffix, flags),
      identity_(inode_birth_of(database + kVersionsSuffix)) {}

std::unique_ptr<VersionFile> VersionFile::find(const std::string& database) {
  if (!database::exists(database + kVersionsSuffix)) return nullptr;
  return std::make_unique<VersionFile>(database, O_RDONLY);
}

std::optional<VersionHeader> VersionFile::header() const {
  StoredVersionHeader stored;
  const bool is_sound =
      file_.read(0, std::as_writable_bytes(std::span(&stored, 1))) == sizeof(stored) &&
      stored.magic == kVersionsMagic && stored.checksum == checksum_of_header(stored.header);
  return is_sound ? std::optional(stored.header) : std::nullopt;
}

void VersionFile::set_header(const VersionHeader& header) const {
  const StoredVersionHeader stored{kVersionsMagic, checksum_of_header(header), header};
  file_.write(0, std::as_bytes(std::span(&stored, 1)));
}

VersionIdentities VersionFile::identities() const { return {inode_birth_of(database_), identity_}; }

std::uint32_t VersionFile::checksum_of(std::uint32_t number) const {
  std::uint32_t checksum = 0;
  const std::span bytes = std::as_writable_bytes(std::span(&checksum, 1));
  return file_.read(offset_of_version(number), bytes) == bytes.size() ? checksum : 0;
}

void VersionFile::set(PageVersion version) const {
  file_.write(offset_of_version(version.number), std::as_bytes(std::span(&version.checksum, 1)));
}

void VersionFile::clear() const {
  file_.truncate();
  file_.sync();
}

}  // namespace synod::detail
