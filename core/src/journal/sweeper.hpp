// Removes files that a journal no longer needs, without holding up its batches.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <utility>

#include <synod/file_system.hpp>

#include "journal/reuse/spares.hpp"

namespace synod::journal_format {

// Freeing gigabytes takes a file system seconds. So the sweeper asks for one small step at a time,
// and batches go between the steps. The next start removes what a failure or a crash leaves.
//
// A file that another program has linked or opened only loses its name, and stays whole for it.
class Sweeper : public std::enable_shared_from_this<Sweeper> {
 public:
  Sweeper(FileSystem& files, std::uint64_t step_bytes, std::shared_ptr<Spares> spares)
      : files_(files), step_bytes_(step_bytes), spares_(std::move(spares)) {}

  // A file that held the segment `sequence` may become a spare instead. A read of it that is still
  // under way may then return the bytes of another segment.
  void remove(std::string name, std::uint64_t bytes, std::uint64_t sequence = 0);
  // Of the files that are not gone yet.
  [[nodiscard]] std::uint64_t bytes() const;

 private:
  struct File {
    std::string name;
    std::uint64_t bytes;
    std::uint64_t sequence = 0;
    bool may_be_cut = false;
  };
  void step();
  void ask_for_holders();
  void make_spare(const Spares::Spare& spare);

  FileSystem& files_;
  std::uint64_t step_bytes_;
  std::shared_ptr<Spares> spares_;
  std::deque<File> waiting_;
  bool is_busy_ = false;
};

}  // namespace synod::journal_format
