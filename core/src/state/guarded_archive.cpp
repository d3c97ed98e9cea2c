#include <synod/guarded_archive.hpp>

#include <algorithm>
#include <exception>
#include <string>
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
  growth_ = {};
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

// Each field has an archive of its own, so that a reader can skip it without missing a version of a
// class. The limits on depth and on lengths still hold for the whole value.
void GuardedOutputArchive::add_fields(
    std::span<const guarded::AddedField<GuardedOutputArchive>> fields) {
  struct Part {
    Bytes bytes;
    std::uint64_t lengths = 0;
    StateVersion needed = 0;
  };
  const auto part_of = [this](const auto& field, void* value) {
    Part part;
    GuardedOutputArchive inner(part.bytes, version_);
    inner.depth_ = depth_;
    inner.growth_.limit = growth_.limit;
    field.pass(inner, value);
    inner.finish();
    part.lengths = inner.lengths_end_;
    part.needed = std::max(field.since, inner.growth_.needed);
    return part;
  };
  const std::size_t count_at = size();
  std::uint8_t count = 0;
  number(count);
  for (std::size_t place = 0; place < fields.size(); ++place) {
    const auto& field = fields[place];
    if (field.since > growth_.limit) continue;
    const Part part = part_of(field, field.value);
    if (part.bytes == part_of(field, field.blank).bytes) continue;
    number(static_cast<std::uint8_t>(place));
    number(static_cast<std::uint64_t>(part.bytes.size()));
    raw(part.bytes);
    (*out_)[count_at] = std::byte{++count};
    lengths_end_ += part.lengths;
    growth_.needed = std::max(growth_.needed, part.needed);
  }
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
  growth_ = {};
}

std::span<const std::byte> GuardedInputArchive::bytes() {
  cereal::size_type size = 0;
  length(size);
  require(size <= rest_.size(), "the input ends too early");
  const std::span<const std::byte> taken = rest_.first(static_cast<std::size_t>(size));
  rest_ = rest_.subspan(taken.size());
  return taken;
}

void GuardedInputArchive::add_fields(
    std::span<const guarded::AddedField<GuardedInputArchive>> fields) {
  std::uint8_t count = 0;
  number(count);
  for (std::size_t lowest = 0; count > 0; --count) {
    std::uint8_t place = 0;
    std::uint64_t size = 0;
    number(place);
    number(size);
    require(place >= lowest, "the added fields are out of order");
    require(size <= rest_.size(), "the input ends too early");
    lowest = std::size_t{place} + 1;
    GuardedInputArchive inner(rest_.first(static_cast<std::size_t>(size)), version_);
    rest_ = rest_.subspan(inner.left());
    if (place >= fields.size()) {
      require(growth_.skips_unknown, "it has an added field that this program does not know");
      continue;
    }
    inner.elements_left_ = elements_left_;
    inner.depth_ = depth_;
    inner.growth_ = growth_;
    fields[place].pass(inner, fields[place].value);
    require(inner.left() == 0, "an added field has bytes left over");
    elements_left_ = inner.elements_left_;
    growth_.needed = std::max(fields[place].since, inner.growth_.needed);
  }
}

void GuardedInputArchive::copy_to(void* to, std::size_t size) const {
  std::memcpy(to, rest_.data(), size);
}

void GuardedInputArchive::refuse(const char* reason) { throw cereal::Exception(reason); }

void guarded::refuse_early_field(StateVersion needed, StateVersion version) {
  throw cereal::Exception("a field that was added in version " + std::to_string(needed) +
                          " is not at its default in version " + std::to_string(version) +
                          ": raise kVersion, and check context.version before you set the field");
}

std::string guarded::why_undecoded() {
  try {
    throw;
  } catch (const std::exception& failure) {
    return std::string("it does not decode: ") + failure.what();
  } catch (...) {
    return "it does not decode";
  }
}

}  // namespace synod
