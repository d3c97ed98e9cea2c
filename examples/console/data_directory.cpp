#include "data_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <random>
#include <string>

#include <absl/strings/str_cat.h>
#include <synod/checksum.hpp>

#include "errors.hpp"

namespace console {
namespace {

namespace fs = std::filesystem;

void make_durable(const fs::path& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const bool is_synced = file >= 0 && ::fsync(file) == 0;
  const std::string why = std::strerror(errno);
  if (file >= 0) ::close(file);
  if (!is_synced)
    throw CannotRun("cannot sync " + path.string() + " (" + why + "): check its disk");
}

void put_in_place(const fs::path& draft, const fs::path& path) {
  make_durable(draft);
  fs::rename(draft, path);
  make_durable(path.parent_path());
}

// Nodes on separate machines vote on their genesis map. One process that holds all disks can simply
// write it.
void found(std::vector<Disk>& disks) {
  std::random_device random;
  synod::GenesisMap map;
  for (const Disk& disk : disks) {
    const synod::Incarnation incarnation(std::uint64_t{random()} << 32 | random() | 1);
    map.members.push_back({{.id = disk.owner()}, incarnation});
  }
  for (Disk& disk : disks) {
    disk.load();
    disk.write(
        {synod::IdentityRecord{map.incarnation_of(disk.owner())}, synod::GenesisRecord{map}});
  }
}

// With a wrong instance, the servers could choose a second value.
std::uint32_t checksum_of(std::uint64_t servers, std::uint64_t instance) {
  const std::uint64_t both[] = {servers, instance};
  return synod::crc32c(std::as_bytes(std::span(both)));
}

}  // namespace

DataDirectory::~DataDirectory() {
  if (lock_ >= 0) ::close(lock_);
}

std::vector<Disk> DataDirectory::open(std::uint64_t servers) {
  servers_ = servers;
  if (path_.empty()) {
    std::vector<Disk> disks = disks_in({});
    found(disks);
    return disks;
  }
  lock();
  is_new_ = !fs::exists(path_ / "servers");
  is_new_ ? found_on_disk() : read_summary();
  return disks_in(path_ / "servers");
}

void DataDirectory::begin_next_instance() {
  ++instance_;
  if (!path_.empty()) write_summary(path_ / "servers");
}

void DataDirectory::lock() {
  std::error_code error;  // Then it cannot be opened either.
  fs::create_directories(path_, error);
  lock_ = ::open(path_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock_ >= 0 && ::flock(lock_, LOCK_EX | LOCK_NB) == 0) return;
  if (lock_ < 0 || errno != EWOULDBLOCK) {
    std::string why = error ? error.message() : std::strerror(errno);
    if (error == std::errc::file_exists) why = "it leads through a dead link";
    throw CannotRun("cannot open " + path_.string() + " (" + why + "). Use another --data-dir");
  }
  throw CannotRun("another console uses " + path_.string() + ". End it, or use another --data-dir");
}

void DataDirectory::found_on_disk() {
  const fs::path draft = path_ / "servers.new";
  fs::remove_all(draft);  // No server has voted with these disks.
  fs::create_directory(draft);
  std::vector<Disk> disks = disks_in(draft);
  found(disks);
  disks.clear();
  write_summary(draft);
  put_in_place(draft, path_ / "servers");
}

void DataDirectory::read_summary() {
  const fs::path file = path_ / "servers" / "cluster";
  std::string label;
  std::uint64_t servers = 0;
  std::uint32_t checksum = 0;
  std::ifstream summary(file);
  if (!summary && errno != ENOENT)
    throw CannotRun("cannot read " + file.string() + ": " + std::strerror(errno));
  if (!(summary >> label >> servers >> label >> instance_ >> label >> checksum) ||
      checksum != checksum_of(servers, instance_)) {
    throw CannotRun(file.string() + " is missing or damaged. Use another --data-dir");
  }
  if (servers == servers_) return;
  throw CannotRun(absl::StrCat(path_.string(), " holds a cluster of ", servers, ". Run `start ",
                               servers, "`, or use another --data-dir"));
}

void DataDirectory::write_summary(const fs::path& folder) const {
  const fs::path draft = folder / "cluster.new";
  if (!(std::ofstream(draft) << "servers " << servers_ << " instance " << instance_ << " checksum "
                             << checksum_of(servers_, instance_) << std::endl)) {
    throw CannotRun("cannot write " + draft.string() + " (" + std::strerror(errno) +
                    "): check its disk");
  }
  put_in_place(draft, folder / "cluster");
}

std::vector<Disk> DataDirectory::disks_in(const fs::path& folder) const {
  std::vector<Disk> disks;
  for (std::uint64_t id = 1; id <= servers_; ++id) {
    disks.emplace_back(synod::NodeId(id), folder.empty() ? "" : folder / std::to_string(id));
  }
  return disks;
}

}  // namespace console
