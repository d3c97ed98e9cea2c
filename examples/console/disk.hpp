// What a server keeps across a crash: the library's journal in a directory, or records in memory.
// Each call waits for the disk, which keeps the server simple. All failures throw CannotRun.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <synod/record.hpp>

namespace console {

[[nodiscard]] inline synod::ClusterId cluster_name() { return synod::ClusterId::of("console"); }

class Disk {
 public:
  // Without a directory, the records last as long as this object.
  Disk(synod::NodeId owner, std::string directory);
  Disk(Disk&&) noexcept;
  ~Disk();

  // Opens the disk, and returns all that was ever written.
  std::vector<synod::Record> load();
  // Returns when the records are durable. Requires: load() was called.
  void write(std::vector<synod::Record> records);

  [[nodiscard]] synod::NodeId owner() const { return owner_; }
  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] std::uint64_t syncs() const { return syncs_; }

 private:
  class Files;

  synod::NodeId owner_;
  std::string directory_;
  std::unique_ptr<Files> files_;
  std::vector<synod::Record> in_memory_;
  std::uint64_t syncs_ = 0;
};

}  // namespace console
