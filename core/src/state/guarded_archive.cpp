#include <synod/guarded_archive.hpp>

#include <algorithm>
#include <utility>

namespace synod {

GuardedOutputArchive::GuardedOutputArchive(Bytes& out, StateVersion version)
    : OutputArchive(this), out_(&out), lengths_end_(out.size()), version_(version) {}
GuardedOutputArchive::~GuardedOutputArchive() = default;

void GuardedOutputArchive::restart(Bytes& out, StateVersion version) {
  out_ = &out;
  room_ = 0;
  lengths_end_ = out.size();
  longest_end_ = 0;
  depth_ = 0;
  version_ = version;
}

void GuardedOutputArchive::length(cereal::size_type size) {
  number(size);
  lengths_end_ += size;
  longest_end_ = std::max<std::uint64_t>(longest_end_, this->size() + size);
}

void GuardedOutputArchive::bytes(std::span<const std::byte> bytes) {
  length(bytes.size());
  raw(bytes);
}

void GuardedOutputArchive::raw(std::span<const std::byte> bytes) {
  if (room_ < bytes.size()) return append(bytes);
  std::byte* const at = room_end_ - room_;
  room_ -= bytes.size();
  std::copy_n(bytes.data(), bytes.size(), at);
}

void GuardedOutputArchive::append(std::span<const std::byte> bytes) {
  if (room_ > 0) out_->resize(out_->size() - std::exchange(room_, 0));
  out_->insert(out_->end(), bytes.begin(), bytes.end());
}

void GuardedOutputArchive::refuse_empty_elements() {
  throw cereal::Exception("more than " + std::to_string(guarded::kEmptyElementsMax) +
                          " elements of the value take no bytes: store their number instead");
}

void GuardedOutputArchive::refuse_depth() {
  throw cereal::Exception("the value is nested more than " + std::to_string(guarded::kDepthMax) +
                          " levels deep: serialise it as a flat list");
}

GuardedInputArchive::GuardedInputArchive(std::span<const std::byte> bytes, StateVersion version)
    : InputArchive(this),
      rest_(bytes),
      elements_left_(bytes.size() + guarded::kEmptyElementsMax),
      version_(version) {}
GuardedInputArchive::~GuardedInputArchive() = default;

void GuardedInputArchive::restart(std::span<const std::byte> bytes, StateVersion version) {
  rest_ = bytes;
  elements_left_ = bytes.size() + guarded::kEmptyElementsMax;
  depth_ = 0;
  version_ = version;
}

std::span<const std::byte> GuardedInputArchive::bytes() {
  cereal::size_type size = 0;
  length(size);
  require(size <= rest_.size(), "the input ends too early");
  const std::span<const std::byte> taken = rest_.first(static_cast<std::size_t>(size));
  rest_ = rest_.subspan(taken.size());
  return taken;
}

void GuardedInputArchive::copy_to(void* to, std::size_t size) const {
  std::memcpy(to, rest_.data(), size);
}

void GuardedInputArchive::refuse(const char* reason) { throw cereal::Exception(reason); }

}  // namespace synod
