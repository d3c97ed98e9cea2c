#include "journal/migration_advice.hpp"

#include <algorithm>

#include <synod/bytes.hpp>

namespace synod::journal_format {
namespace {

absl::Status advise_migration(const std::string& directory) {
  return absl::FailedPreconditionError(
      "Synod 0.1 wrote this directory, and nothing in it was changed. Do not delete it. Migrate "
      "once for the whole cluster. If that was done on another machine, give this node its "
      "directory from that result. Otherwise stop all nodes, copy the other nodes' directories to "
      "this machine, and run `synod migrate " +
      shell_word(directory) + " --into " + shell_word(directory + "-migrated") +
      "` with those copies as further arguments");
}

}  // namespace

bool is_of_0_1(std::span<const std::byte> header) {
  ByteReader in(header);
  (void)in.u64();  // The magic.
  return in.u64() == kVersionOf01;
}

absl::Status needs_migration() { return advise_migration("DIR"); }

absl::Status with_directory(absl::Status status, std::string_view directory) {
  if (status != needs_migration()) return status;
  while (directory.size() > 1 && directory.ends_with('/')) directory.remove_suffix(1);
  return advise_migration(std::string(directory));
}

std::string shell_word(std::string_view path) {
  std::string word = path.starts_with('-') ? "./" : "";
  const bool is_plain = std::ranges::all_of(path, [](char each) {
    return (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z') ||
           (each >= '-' && each <= '9') || each == '_';
  });
  for (const char each : path) word += each == '\'' ? "'\\''" : std::string(1, each);
  return is_plain ? word : '\'' + word + '\'';
}

}  // namespace synod::journal_format
