#include <synod/text_file.hpp>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_format.h>

#include <synod/text.hpp>

namespace synod {
namespace {

std::string why_unreadable(const std::string& path, int error) {
  std::string why = std::generic_category().message(error);
  struct stat file = {};
  if (error == EACCES && ::stat(path.c_str(), &file) == 0) {
    why += absl::StrFormat(
        " (it has the owner %d, the group %d and the mode %o; this process runs as user %d)",
        file.st_uid, file.st_gid, file.st_mode & 0777, ::geteuid());
  } else if (error == ENOENT && ::lstat(path.c_str(), &file) == 0) {
    why += " (it is a link to a file that is missing)";
  }
  return why;
}

}  // namespace

absl::StatusOr<std::string> read_text_file(const std::string& path, std::size_t bytes_max) {
  const std::string subject = "cannot read " + printable_text(path) + ": ";
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY);
  if (const int error = errno; file < 0) {
    return absl::UnavailableError(subject + why_unreadable(path, error));
  }
  const absl::Cleanup closer = [file] { ::close(file); };
  std::string bytes;
  char part[4096];
  while (const ssize_t size = ::read(file, part, sizeof(part))) {
    const int error = errno;
    if (size < 0 && error == EINTR) continue;
    if (size < 0) return absl::UnavailableError(subject + why_unreadable(path, error));
    if (bytes.append(part, size).size() <= bytes_max) continue;
    return absl::UnavailableError(subject + "it has more than " + std::to_string(bytes_max) +
                                  " bytes");
  }
  std::string text = decode_text(bytes);
  if (text.find('\0') == text.npos) return text;
  return absl::InvalidArgumentError(subject + "it contains zero bytes, so it is not text");
}

}  // namespace synod
