#include <synod/text_file.hpp>

#include <array>
#include <cerrno>
#include <cstdio>
#include <system_error>

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <synod/text.hpp>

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
    ++number;
    if (const std::string flaw = flaw_in_line(line); !flaw.empty()) {
      return absl::InvalidArgumentError(absl::StrCat(subject, "line ", number, " ", flaw));
    }
  }
  return absl::StrReplaceAll(std::string(without_byte_order_mark(text)), {{"\r\n", "\n"}});
}

}  // namespace synod
