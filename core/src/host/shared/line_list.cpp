#include "host/shared/line_list.hpp"

#include <algorithm>

#include <absl/container/inlined_vector.h>

namespace synod {

LineList::LineList(const Footprint& reached, const Footprint& lasting) {
  absl::InlinedVector<Footprint::Region, 96> regions(reached.regions().begin(),
                                                     reached.regions().end());
  std::ranges::sort(regions);  // So the lines of a window follow each other.
  for (const Footprint::Region& region : regions) {
    if (Footprint::lines_in(region) == 0) continue;
    const bool is_readable =
        std::ranges::count(lasting.regions(), Footprint::page_of(region), Footprint::page_of) > 0;
    if (is_readable && add_readable(region)) continue;
    if (hinted_count_ < hinted_.size()) hinted_[hinted_count_++] = region;
  }
}

bool LineList::add_readable(const Footprint::Region& region) {
  const std::uintptr_t page = Footprint::page_of(region);
  const std::uintptr_t first = page - page % kWindowBytes;
  const std::uintptr_t last = window_count_ > 0 ? windows_[window_count_ - 1] : 0;
  std::size_t end = last % kWindowBytes;
  if (end + Footprint::lines_in(region) > lines_.size()) return false;
  if (window_count_ == 0 || last - end != first) {
    if (window_count_ == windows_.size()) return false;
    ++window_count_;
  }
  Footprint::visit_lines({&region, 1}, [&](std::uintptr_t line) {
    lines_[end++] = static_cast<std::uint16_t>((line - first) / AddressRange::kLineBytes);
  });
  windows_[window_count_ - 1] = first + end;
  return true;
}

}  // namespace synod
