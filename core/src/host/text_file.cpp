#include <synod/text_file.hpp>

#include <array>
#include <cerrno>
#include <cstdio>
#include <system_error>

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <synod/text.hpp>

#include "base/utf8.hpp"

namespace synod {

absl::StatusOr<std::string> read_text_file(const std::string& path, std::size_t bytes_max) {
  const std::string subject = "cannot read " + printable_text(path) + ": ";
  const auto refusal = [&subject](int error) {
    return absl::UnavailableError(subject + std::generic_category().message(error));
  };
  std::FILE* const file = std::fopen(path.c_str(), "re");  // std::ifstream stays open on exec.
  if (file == nullptr) return refusal(errno);
  const absl::Cleanup closer = [file] { (void)std::fclose(file); };
  std::string text;
  for (std::array<char, 4096> part{}; std::feof(file) == 0;) {
    const std::size_t size = std::fread(part.data(), 1, part.size(), file);
    if (std::ferror(file) != 0) return refusal(errno);
    if (text.append(part.data(), size).size() > bytes_max) {
      return absl::UnavailableError(
          absl::StrCat(subject, "it has more than ", bytes_max, " bytes"));
    }
  }
  std::size_t number = 0;
  for (const std::string& line : split_list(text, '\n')) {
    const std::string place = absl::StrCat(subject, "line ", ++number);
    if (line.contains('\0') || !is_utf8(line)) {
      return absl::InvalidArgumentError(place +
                                        " is not text in UTF-8. If it is text, save it as UTF-8");
    }
    if (line.contains('\r'))
      return absl::InvalidArgumentError(place + " has a CR alone: save the file with LF");
  }
  if (text.starts_with(utf8::kByteOrderMark)) text.erase(0, utf8::kByteOrderMark.size());
  return absl::StrReplaceAll(text, {{"\r\n", "\n"}});
}

}  // namespace synod
