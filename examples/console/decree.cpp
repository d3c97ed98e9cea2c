#include "decree.hpp"

#include <charconv>
#include <string_view>
#include <utility>

namespace console {

// The payload is "INSTANCE" or "INSTANCE VALUE".
Decree Decree::of(const synod::Entry& entry) {
  const std::string_view text = entry.payload.text();
  Decree decree;
  std::from_chars(text.data(), text.data() + text.size(), decree.instance);
  if (const auto blank = text.find(' '); blank != text.npos) decree.value = text.substr(blank + 1);
  return decree;
}

synod::Entry Decree::as_entry(synod::EntryId id) const {
  const std::string text = std::to_string(instance) + (value ? " " + *value : "");
  return {.id = id, .kind = synod::EntryKind::kState, .payload = synod::Payload::copy_of(text)};
}

Value WriteOnce::value_of(std::uint64_t instance) const {
  const auto found = values_.find(instance);
  return found != values_.end() ? Value(found->second) : std::nullopt;
}

synod::ApplyResult WriteOnce::apply(synod::RoundNum /*round*/, const synod::Entry& entry) {
  Decree decree = Decree::of(entry);
  if (decree.value) values_.try_emplace(decree.instance, *std::move(decree.value));
  return {};
}

}  // namespace console
