// The disks of all servers, and the number of the present instance:
//
//   DIR/servers/cluster    "servers 3 instance 1"
//   DIR/servers/1/ …       a journal for each server
//
// `servers` appears by one rename when it is complete, so a kill never leaves half a cluster.
#pragma once

#include <cstdint>
#include <filesystem>
#include <vector>

#include "disk.hpp"

namespace console {

class DataDirectory {
 public:
  // With an empty path, everything stays in memory.
  explicit DataDirectory(std::filesystem::path path) : path_(std::move(path)) {}
  ~DataDirectory();
  DataDirectory(const DataDirectory&) = delete;
  DataDirectory& operator=(const DataDirectory&) = delete;

  // Founds a cluster of so many servers unless the directory holds one. Call it once.
  [[nodiscard]] std::vector<Disk> open(std::uint64_t servers);
  [[nodiscard]] bool is_new() const { return is_new_; }
  [[nodiscard]] const std::uint64_t& instance() const { return instance_; }
  void begin_next_instance();

 private:
  void lock();
  void found_on_disk();
  void read_summary();
  void write_summary(const std::filesystem::path& folder) const;
  [[nodiscard]] std::vector<Disk> disks_in(const std::filesystem::path& folder) const;

  std::filesystem::path path_;
  int lock_ = -1;
  bool is_new_ = true;
  std::uint64_t servers_ = 0;
  std::uint64_t instance_ = 1;
};

}  // namespace console
