// Removes files that a journal no longer needs, without holding up its batches.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include <synod/file_system.hpp>

namespace synod::journal_format {

// Freeing gigabytes takes a file system seconds. So the sweeper asks for one small step at a time,
// and batches go between the steps. The next start removes what a failure or a crash leaves.
class Sweeper : public std::enable_shared_from_this<Sweeper> {
 public:
  Sweeper(FileSystem& files, std::uint64_t step_bytes) : files_(files), step_bytes_(step_bytes) {}

  void remove(std::string name, std::uint64_t bytes);
  // Of the files that are not gone yet.
  [[nodiscard]] std::uint64_t bytes() const;

 private:
  struct File {
    std::string name;
    std::uint64_t bytes;
  };
  void step();

  FileSystem& files_;
  std::uint64_t step_bytes_;
  std::deque<File> waiting_;
  bool is_busy_ = false;
};

}  // namespace synod::journal_format
