#include "chat/server/data_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <string>

#include <absl/status/statusor.h>
#include <absl/strings/str_cat.h>
#include <synod/status_line.hpp>

namespace chat {
namespace {

namespace fs = std::filesystem;

absl::Status cannot_use(const fs::path& directory, const std::string& why) {
  return absl::FailedPreconditionError("cannot use " + directory.string() + ": " + why);
}

absl::Status lock_directory(const fs::path& directory) {
  std::error_code error;
  fs::create_directories(directory, error);
  if (error == std::errc::file_exists) return cannot_use(directory, "it leads through a dead link");
  if (error) return cannot_use(directory, error.message());
  // The descriptor stays open, and so keeps the lock.
  const int file = ::open((directory / "owner").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  if (file < 0) return cannot_use(directory, std::strerror(errno));
  if (::flock(file, LOCK_EX | LOCK_NB) == 0) return absl::OkStatus();
  if (errno != EWOULDBLOCK) return cannot_use(directory, std::strerror(errno));
  return cannot_use(directory, "a server is running on it, so give this one another --data-dir");
}

// Empty for a new directory.
absl::StatusOr<std::string> owner_of(const fs::path& directory) {
  std::ifstream file(directory / "owner");
  if (!file) return cannot_use(directory, std::strerror(errno));
  char line[64] = {};
  file.getline(line, sizeof(line));
  return synod::one_line(line);
}

absl::Status set_owner(const fs::path& directory, const std::string& owner) {
  std::ofstream file(directory / "owner");
  return file << owner << std::endl ? absl::OkStatus()
                                    : cannot_use(directory, std::strerror(errno));
}

}  // namespace

absl::Status claim_data_directory(const ServerArguments& arguments) {
  const fs::path directory = arguments.switches.data_dir;
  if (absl::Status locked = lock_directory(directory); !locked.ok()) return locked;
  const absl::StatusOr<std::string> owner = owner_of(directory);
  if (!owner.ok()) return owner.status();
  const std::string& found = *owner;
  const std::string self = absl::StrCat("server ", arguments.id, " of ", arguments.count);
  if (arguments.is_fresh) {
    std::error_code error;
    fs::remove_all(directory / kJournalFolder, error);
    if (error) return cannot_use(directory, error.message());
  } else if (!found.empty() && found != self) {
    return absl::FailedPreconditionError(
        absl::StrCat(directory.string(), " holds the data of ", found, ", not of ", self,
                     ": use another --data-dir, or discard the data with --fresh"));
  }
  return found == self ? absl::OkStatus() : set_owner(directory, self);
}

}  // namespace chat
