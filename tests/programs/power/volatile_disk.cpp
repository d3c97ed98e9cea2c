// volatile_disk IMAGE FILE SECTOR_BYTES: shows IMAGE at FILE, for a loop device, which turns each
// flush into an fsync. FILE must lie at the top of a mount. See Disk in disks.py.
//
// It prints a line when it is ready, and one for each command on its standard input:
//
//   trap COUNT              it completes COUNT flushes, and loses power in the next one
//   cut                     it loses power now, and answers no request any more
//   power                   prints "on" or "off"
//   drain                   it answers again, so that the file system can go, but nothing lasts
//   restore SEED LOST TORN  the power returns; see Losses
//   unflushed               prints the number of writes since the last flush
//   reads                   prints the offsets of the reads since it was last asked
//   spoil OFFSET            that sector becomes unreadable
#define FUSE_USE_VERSION 31  // NOLINT(readability-identifier-naming): libfuse's name.

#include <fcntl.h>
#include <fuse3/fuse_lowlevel.h>
#include <poll.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <sstream>
#include <string>
#include <utility>

#include "medium.hpp"

namespace power {
namespace {

// Whoever waits for a disk cannot be killed, so it must not stay off if its test is gone.
constexpr int kOffMillisecondsMax = 60'000;

void require(bool holds, const char* what) {
  if (holds) return;
  std::perror(what);
  std::_Exit(1);
}

class Disk {
 public:
  explicit Disk(Medium medium) : medium_(std::move(medium)) {}

  [[nodiscard]] bool answers() const { return power_ != Power::kOff; }

  void describe(fuse_req_t request) const {
    struct stat status = {};
    status.st_mode = S_IFREG | 0600;
    status.st_nlink = 1;
    status.st_size = static_cast<off_t>(medium_.size());
    fuse_reply_attr(request, &status, 3600);
  }

  void read(fuse_req_t request, std::size_t offset, std::size_t count) {
    reads_ += std::to_string(offset) + ' ';
    const auto bytes =
        medium_.has_sectors(offset, count) ? medium_.read(offset, count) : std::nullopt;
    bytes ? fuse_reply_buf(request, bytes->data(), count) : fuse_reply_err(request, EIO);
  }

  void write(fuse_req_t request, std::size_t offset, std::span<const char> bytes) {
    require(medium_.has_sectors(offset, bytes.size()), "a write of no whole sectors");
    medium_.write(offset, bytes, power_ == Power::kOn);
    fuse_reply_write(request, bytes.size());
  }

  void flush(fuse_req_t request) {
    if (power_ == Power::kOn && flushes_to_live_ >= 0 && flushes_to_live_-- == 0) {
      power_ = Power::kOff;
      interrupted_flush_ = request;
      return;
    }
    if (power_ == Power::kOn) medium_.flush();
    fuse_reply_err(request, 0);
  }

  std::string obey(std::istringstream words) {
    std::string verb;
    words >> verb;
    if (verb == "power") return power_ == Power::kOn ? "on" : "off";
    if (verb == "unflushed") return std::to_string(medium_.unflushed_writes());
    if (verb == "reads") return std::exchange(reads_, {});
    if (verb == "trap") {
      words >> flushes_to_live_;
    } else if (verb == "cut") {
      power_ = Power::kOff;
    } else if (verb == "drain") {
      drain();
    } else if (Losses losses; verb == "restore") {
      words >> losses.seed >> losses.lost_percent >> losses.torn_percent;
      restore(losses);
    } else {
      std::size_t offset = 0;
      require(verb == "spoil" && words >> offset, "no command");
      medium_.make_unreadable(offset);
    }
    return "done";
  }

 private:
  enum class Power : std::uint8_t { kOn, kOff, kDraining };

  void drain() {
    power_ = Power::kDraining;
    if (interrupted_flush_ != nullptr) fuse_reply_err(std::exchange(interrupted_flush_, {}), 0);
  }

  void restore(const Losses& losses) {
    require(power_ == Power::kDraining, "restore before drain");
    medium_.lose_unflushed(losses);
    power_ = Power::kOn;
    flushes_to_live_ = -1;
  }

  Medium medium_;
  Power power_ = Power::kOn;
  long flushes_to_live_ = -1;  // Negative without a trap.
  fuse_req_t interrupted_flush_ = nullptr;
  std::string reads_;
};

Disk& disk_of(fuse_req_t request) { return *static_cast<Disk*>(fuse_req_userdata(request)); }

fuse_lowlevel_ops operations() {
  fuse_lowlevel_ops all = {};
  all.getattr = [](fuse_req_t request, fuse_ino_t, fuse_file_info*) {
    disk_of(request).describe(request);
  };
  all.open = [](fuse_req_t request, fuse_ino_t, fuse_file_info* file) {
    file->direct_io = 1;  // The page cache would outlast the power.
    fuse_reply_open(request, file);
  };
  all.read = [](fuse_req_t request, fuse_ino_t, std::size_t count, off_t at, fuse_file_info*) {
    disk_of(request).read(request, at, count);
  };
  all.write = [](fuse_req_t request, fuse_ino_t, const char* bytes, std::size_t count, off_t at,
                 fuse_file_info*) { disk_of(request).write(request, at, {bytes, count}); };
  all.fsync = [](fuse_req_t request, fuse_ino_t, int, fuse_file_info*) {
    disk_of(request).flush(request);
  };
  return all;
}

std::span<char> map_image(const char* path) {
  const std::size_t size = std::filesystem::file_size(path);
  void* const bytes = ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED,
                             ::open(path, O_RDWR | O_CLOEXEC), 0);
  require(bytes != MAP_FAILED, path);
  return {static_cast<char*>(bytes), size};
}

// The last process of a namespace unmounts its file systems. If that were this one, it would wait
// for its own answers for ever.
void leave_mounts_under(const std::filesystem::path& folder) {
  require(::unshare(CLONE_NEWNS) == 0 && ::umount2(folder.c_str(), MNT_DETACH) == 0, "leave");
}

// Until the input ends. A command comes only after the answer to the one before.
void serve(fuse_session* session, Disk& disk) {
  fuse_buf request = {};  // NOLINT(bugprone-invalid-enum-default-initialization): no flags.
  while (true) {
    const int requests = disk.answers() ? fuse_session_fd(session) : -1;
    std::array<pollfd, 2> inputs = {{{STDIN_FILENO, POLLIN, 0}, {requests, POLLIN, 0}}};
    const int ready = ::poll(inputs.data(), 2, disk.answers() ? -1 : kOffMillisecondsMax);
    require(ready > 0, "no command came");
    if (std::string line; inputs[0].revents != 0) {
      if (!std::getline(std::cin, line)) std::_Exit(0);
      std::cout << disk.obey(std::istringstream(line)) << std::endl;
    } else if (fuse_session_receive_buf(session, &request) > 0) {
      fuse_session_process_buf(session, &request);
    }
    require(fuse_session_exited(session) == 0, "the file is gone");
  }
}

}  // namespace
}  // namespace power

int main(int count, char** words) {
  power::require(count == 4, "usage: volatile_disk IMAGE FILE SECTOR_BYTES");
  power::Disk disk(power::Medium(power::map_image(words[1]), std::stoul(words[3])));
  fuse_args arguments = FUSE_ARGS_INIT(1, words);
  const fuse_lowlevel_ops operations = power::operations();
  fuse_session* const session =
      fuse_session_new(&arguments, &operations, sizeof(operations), &disk);
  power::require(session != nullptr && fuse_session_mount(session, words[2]) == 0, words[2]);
  // A request can vanish after poll() has shown it.
  power::require(::fcntl(fuse_session_fd(session), F_SETFL, O_NONBLOCK) == 0, "fcntl");
  power::leave_mounts_under(std::filesystem::path(words[2]).parent_path());
  std::cout << "ready" << std::endl;
  power::serve(session, disk);
}
