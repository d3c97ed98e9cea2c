// File: id_memory.hpp
//
// The ids that entries brought with them, as release 0.1 remembered them (ADR 56). Not for
// applications.
#pragma once

#include <cstdint>
#include <memory>

#include <synod/bytes.hpp>
#include <synod/detail/old_data/label.hpp>
#include <synod/types.hpp>

namespace synod::old_data {

// A part of the replicated state: it depends only on the log. Until the first label it is unused,
// and takes no memory.
class IdMemory {
 public:
  IdMemory();
  ~IdMemory();
  IdMemory(IdMemory&&) noexcept;
  IdMemory& operator=(IdMemory&&) noexcept;

  [[nodiscard]] bool is_used() const { return table_ != nullptr; }
  // False if the entry is a repeat or has expired. Otherwise remembers its id. Requires: rounds
  // rise.
  [[nodiscard]] bool admit(RoundNum round, const Label& label);
  void forget_before(RoundNum round);
  void clear();

  // Requires: is_used().
  void save(ByteWriter& out) const;
  // False if the bytes are damaged.
  [[nodiscard]] bool load(ByteReader& in);

 private:
  struct Table;
  std::unique_ptr<Table> table_;
};

}  // namespace synod::old_data
