// The replicated state: a notice board that shows the latest notices.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <cereal/types/string.hpp>
#include <cereal/types/vector.hpp>
#include <synod/state.hpp>

namespace board {

struct Notice {
  std::string text;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(text);
  }
};

struct Board {
  static constexpr std::size_t kShownMax = 10;

  using Entry = Notice;
  using Outcome = std::uint64_t;  // The notice's number.

  Outcome apply(const synod::ApplyContext& /*context*/, const Notice& notice) {
    if (shown.size() == kShownMax) shown.erase(shown.begin());
    shown.push_back(notice.text);
    return ++posted;
  }
  // Few rounds at once keep the messages short enough for a pipe.
  [[nodiscard]] std::uint64_t concurrency() const { return 16; }

  template <class Archive>
  void serialize(Archive& archive) {
    archive(shown, posted);
  }

  std::vector<std::string> shown;
  std::uint64_t posted = 0;
};

}  // namespace board
