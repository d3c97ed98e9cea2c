#include "host/recording_files.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <set>

#include <absl/time/time.h>
#include <asio/execution/outstanding_work.hpp>
#include <asio/post.hpp>
#include <asio/prefer.hpp>

#include "base/dangling_link.hpp"
#include "base/private_files.hpp"
#include "host/posix/blocked_signals.hpp"
#include "protocol/recording/recorder.hpp"

namespace synod {
namespace {

// Sets errno if it fails. Only the owner may read the file, because it contains entries.
bool write_recording(const std::string& path, const std::vector<Payload>& parts) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (file < 0) return false;
  const bool is_written = std::ranges::all_of(parts, [file](const Payload& part) {
    for (std::span<const std::byte> rest = part.bytes(); !rest.empty();) {
      const ssize_t written = ::write(file, rest.data(), rest.size());
      if (written < 0 && errno != EINTR) return false;
      if (written > 0) rest = rest.subspan(written);
    }
    return true;
  });
  return ::close(file) == 0 && is_written;
}

// A node that fails after each start must not fill the disk.
void remove_old_recordings(const std::filesystem::path& newest, const std::string& prefix) {
  std::error_code ignored;
  std::set<std::filesystem::path> others;
  for (std::filesystem::directory_iterator each(newest.parent_path(), ignored), end; each != end;
       each.increment(ignored)) {
    const std::string name = each->path().filename();
    if (name.starts_with(prefix) && name.ends_with("Z.recording") && name != newest.filename())
      others.insert(*each);
  }
  while (others.size() >= RecordingFiles::kKept)
    std::filesystem::remove(others.extract(others.begin()).value(), ignored);
}

absl::StatusOr<std::string> save_recording_in(const std::string& directory, NodeId node,
                                              absl::Time time, const std::vector<Payload>& parts) {
  std::error_code error;
  const std::string prefix = "node-" + to_string(node) + "-";
  const std::filesystem::path path =
      std::filesystem::absolute(directory, error) /
      (prefix + absl::FormatTime("%Y%m%dT%H%M%E6SZ.recording", time, absl::UTCTimeZone()));
  create_private_directories(directory, error);
  if (!error && !write_recording(path, parts)) {
    error.assign(errno, std::generic_category());
    if (error != std::errc::file_exists) ::unlink(path.c_str());
  }
  if (error) {
    const std::string link = explain_dangling_link(directory);
    return absl::UnavailableError("cannot write " + path.string() + " (" +
                                  (link.empty() ? error.message() : link) +
                                  "): check the directory, and try again");
  }
  remove_old_recordings(path, prefix);
  return path.string();
}

}  // namespace

void RecordingFiles::save(std::vector<Payload> parts, Done done) {
  if (parts.empty()) {
    return done(
        absl::FailedPreconditionError("this node records nothing: start it with a directory for "
                                      "recordings (NodeOptions::recording_directory)"));
  }
  std::erase_if(
      writes_, [](auto& write) { return write.wait_for(Duration()) == std::future_status::ready; });
  if (writes_.size() >= 2)
    return done(
        absl::UnavailableError("earlier recordings still wait for the disk: try again later"));
  const absl::Time time = absl::FromChrono(std::chrono::system_clock::now());
  const Duration offset(absl::ToUnixMicros(time) - runtime_.now().microseconds());
  const auto kept = std::make_shared<Done>(std::move(done));
  const auto write = [this, time, offset, kept](std::vector<Payload> all, Strand strand) {
    all.insert(all.begin(), Payload::of(protocol::recording_header(all, offset)));
    asio::post(strand,
               [path = save_recording_in(options_.recording_directory, options_.id, time, all),
                then = std::move(*kept)]() mutable { then(std::move(path)); });
  };
  try {
    const posix::BlockedSignals blocked;
    writes_.push_back(std::async(
        std::launch::async, write, std::move(parts),
        Strand(asio::prefer(runtime_.strand(), asio::execution::outstanding_work.tracked))));
  } catch (const std::system_error& thrown) {
    (*kept)(absl::UnavailableError("the process lacks a thread to save the recording: " +
                                   thrown.code().message()));
  }
}

}  // namespace synod
