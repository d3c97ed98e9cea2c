#include "journal/reuse/sector_buffer.hpp"

#include <algorithm>

namespace synod::journal_format {

std::span<std::byte> SectorBuffer::resize(std::size_t size, std::size_t zeros) {
  const std::size_t all = size + zeros;
  const bool moves = files_ != nullptr && all >= kLargeBytes && ++large_writes_ == kManyWrites;
  if (moves || memory_.size() < all) allocate(all + all / 4);
  if (zeros > 0 && used_ > size)
    std::ranges::fill(memory_.first(used_).subspan(size), std::byte{0});
  used_ = zeros > 0 ? size : std::max(used_, size);
  return memory_.first(all);
}

void SectorBuffer::allocate(std::size_t bytes) {
  const bool is_huge = large_writes_ >= kManyWrites;
  const std::size_t page = is_huge ? FileSystem::kHugePageBytes : FileSystem::kSectorAlignment;
  const std::size_t size = (bytes + page - 1) / page * page;
  std::size_t room = size + page;
  allocated_ = std::make_unique_for_overwrite<std::byte[]>(room);
  void* first = allocated_.get();
  memory_ = {static_cast<std::byte*>(std::align(page, size, first, room)), size};
  if (is_huge) files_->use_huge_pages(memory_);
  used_ = size;
}

}  // namespace synod::journal_format
