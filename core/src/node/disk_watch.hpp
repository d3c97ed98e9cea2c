// Times a node's writes, and tells when one of them hangs.
#pragma once

#include <optional>

#include <synod/event.hpp>
#include <synod/node_status.hpp>
#include <synod/types.hpp>

namespace synod {

// Warns once when a write is late, and once more when a later one is in time again. So a disk that
// is always slow does not fill the log.
class DiskWatch {
 public:
  void began(Timestamp now) { began_ = now; }
  // Does nothing unless a write is under way.
  void ended(Timestamp now);

  // When look() has something to say, unless the write ends before.
  [[nodiscard]] Timestamp deadline() const;
  [[nodiscard]] std::optional<Warning> look(Timestamp now);
  [[nodiscard]] DiskStatus status(Timestamp now) const;

 private:
  std::optional<Timestamp> began_;  // The write that is under way.
  Duration last_ = Duration::zero();
  Duration longest_ = Duration::zero();
  bool has_warned_ = false;
};

}  // namespace synod
