// File: added_fields.hpp
//
// Lets a struct gain fields in later releases: docs/how-to/change-state.md. From its first release
// on, its serialize() ends with
//
//   synod::added_fields(archive, *this);
//
// A later release raises the state's kVersion, and lists each new field at the end of that call:
//
//   synod::added_fields(archive, *this, synod::since(1, "price", &Buy::price));
//
// The default of a field is its value in a default-constructed struct, and must never change. A
// field at its default takes no bytes, and needs no version. For any other value:
//   - a node refuses an entry or a query until the cluster has the field's version;
//   - until then the nodes leave the field out of the outcomes that they keep and compare;
//   - until then a snapshot fails, because older programs could not load it;
//   - an older client skips the field in an outcome or an answer, but refuses it in the feed.
//
// The call costs one byte, and each field that is not at its default costs nine more than its own.
// Other archives, such as those for JSON, see ordinary fields with these names.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <limits>
#include <memory>
#include <type_traits>
#include <utility>

#include <cereal/cereal.hpp>

#include <synod/guarded_archive.hpp>
#include <synod/version.hpp>

namespace synod {

// A field that a later release has added. since() makes it.
template <class Owner, class Value>
class LaterField {
 public:
  // As since().
  constexpr LaterField(StateVersion version, const char* name, Value Owner::* member)
      : version_(version), name_(name), member_(member) {}

  // The field of `owner` with its name, for an archive.
  [[nodiscard]] auto named_in(Owner& owner) const {
    return cereal::make_nvp(name_, owner.*member_);
  }
  // Gives the field of `owner` the value that it has in `blank`.
  void reset(Owner& owner, Owner& blank) const { owner.*member_ = std::move(blank.*member_); }
  // The field of `owner`, for a guarded archive.
  template <class Archive>
  [[nodiscard]] guarded::AddedField<Archive> erased(Owner& owner, Owner& blank) const {
    return {version_, std::addressof(owner.*member_), std::addressof(blank.*member_),
            [](Archive& archive, void* value) { archive(*static_cast<Value*>(value)); }};
  }

 private:
  StateVersion version_;
  const char* name_;
  Value Owner::* member_;
};

// Says that `member` exists since this version of the state. `name` is its name in JSON.
template <class Owner, class Value>
[[nodiscard]] constexpr LaterField<Owner, Value> since(StateVersion version, const char* name,
                                                       Value Owner::* member) {
  return {version, name, member};
}

// Writes or reads the fields that later releases have added to `self`. The bytes identify a field
// by its place in the call, so never remove or reorder one.
template <class Archive, class Self, class... Owners, class... Values>
void added_fields([[maybe_unused]] Archive& archive, Self& self,
                  const LaterField<Owners, Values>&... fields) {
  static_assert(sizeof...(fields) <= std::numeric_limits<std::uint8_t>::max(),
                "synod: one call of added_fields() takes at most 255 fields");
  static_assert(std::default_initializable<std::remove_const_t<Self>>,
                "synod: a struct with added_fields() needs a default constructor");
  constexpr bool kReads = std::same_as<Archive, GuardedInputArchive>;
  // Only a save() passes a constant, and an archive that writes changes nothing.
  [[maybe_unused]] auto& owner = const_cast<std::remove_const_t<Self>&>(self);
  if constexpr (!kReads && !std::same_as<Archive, GuardedOutputArchive>) {
    (archive(fields.named_in(owner)), ...);
  } else if constexpr (sizeof...(fields) == 0) {
    archive.add_fields({});
  } else {
    std::remove_const_t<Self> blank{};
    if constexpr (kReads) (fields.reset(owner, blank), ...);
    const std::array<guarded::AddedField<Archive>, sizeof...(fields)> erased = {
        fields.template erased<Archive>(owner, blank)...};
    archive.add_fields(erased);
  }
}

}  // namespace synod
