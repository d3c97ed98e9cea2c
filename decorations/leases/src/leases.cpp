#include <synod/decorations/leases.hpp>

#include <algorithm>

#include <synod/fields.hpp>

#include "lease_parts.hpp"

namespace synod {
namespace {

struct SavedLine {
  std::string name;
  Leases::Line line;

  static auto fields(auto& m) { return std::tie(m.name, m.line); }
};

}  // namespace

absl::Status leases::check_terms(const std::string& name, Duration duration) {
  if (name.empty() || name.size() > Leases::kNameBytesMax) {
    return absl::InvalidArgumentError("a lease name must be 1 to " +
                                      std::to_string(Leases::kNameBytesMax) + " bytes long");
  }
  if (duration < Leases::kDurationMin || duration > Leases::kDurationMax) {
    return absl::InvalidArgumentError("a lease lasts from one second to 24 hours");
  }
  return absl::OkStatus();
}

const Leases::Line* Leases::find(std::string_view name) const {
  const auto found = lines_.find(name);
  return found != lines_.end() ? &found->second : nullptr;
}

bool Leases::is_held(std::string_view name, std::uint64_t token) const {
  const Line* const line = find(name);
  return line != nullptr && line->token == token;
}

bool Leases::apply(RoundNum round, const Payload& payload) {
  news_.clear();
  leases::Change change;
  if (!from_bytes(payload.bytes(), change)) return false;
  if (const auto* const taken = std::get_if<leases::Take>(&change)) {
    if (!leases::check_terms(taken->name, taken->duration).ok()) return false;
    take(round, taken->name, {taken->claim, taken->node, {taken->duration, round}}, taken->waits);
    return true;
  }
  const auto line = lines_.find(std::visit([](const auto& each) { return each.name; }, change));
  const std::uint64_t id = std::visit([](const auto& each) { return each.claim; }, change);
  if (line == lines_.end()) return true;
  if (std::holds_alternative<leases::Release>(change)) {
    end_claims(round, line, LeaseChange::Kind::kReleased,
               [id](const Claim& claim) { return claim.id == id; });
    count();
    return true;
  }
  for (Claim& claim : line->second.claims) {
    if (claim.id == id) claim.countdown.use(round);
  }
  return true;
}

void Leases::take(RoundNum round, const std::string& name, Claim claim, bool waits) {
  const bool is_free = !lines_.contains(name);
  if (is_full() || (!is_free && !waits)) return;
  Line& line = lines_[name];
  line.claims.push_back(claim);
  ++claims_;
  shortest_ = std::min(shortest_, claim.countdown.timeout);
  if (!is_free) return;
  line.token = round.value();
  news_.push_back({LeaseChange::Kind::kTaken, name, line.token, round});
}

// A waiter that becomes the holder keeps its countdown. So it can count its time from its own last
// entry, and one that has died delays the line by less than its duration.
Leases::Lines::iterator Leases::end_claims(RoundNum round, Lines::iterator line,
                                           LeaseChange::Kind why,
                                           const std::function<bool(const Claim&)>& ends) {
  auto& [name, content] = *line;
  const bool holder_ends = ends(content.claims.front());
  std::erase_if(content.claims, ends);
  if (!holder_ends) return std::next(line);
  news_.push_back({why, name, content.token, round});
  if (content.claims.empty()) return lines_.erase(line);
  content.token = round.value();
  news_.push_back({LeaseChange::Kind::kTaken, name, content.token, round});
  return std::next(line);
}

void Leases::pass(RoundNum round, const TimeStep& step) {
  news_.clear();
  for (auto line = lines_.begin(); line != lines_.end();) {
    for (Claim& claim : line->second.claims) claim.countdown.pass(step);
    line = end_claims(round, line, LeaseChange::Kind::kExpired,
                      [](const Claim& claim) { return claim.countdown.has_ended(); });
  }
  count();
}

void Leases::count() {
  claims_ = 0;
  shortest_ = Duration::max();
  for (const auto& [name, line] : lines_) {
    claims_ += line.claims.size();
    for (const Claim& claim : line.claims) shortest_ = std::min(shortest_, claim.countdown.timeout);
  }
}

Payload Leases::save() const {
  std::vector<SavedLine> saved;
  for (const auto& [name, line] : lines_) saved.push_back({name, line});
  return saved.empty() ? Payload() : to_payload(saved);
}

bool Leases::load(const Payload& saved) {
  // Line by line: a list of empty lines would take more than 16 times its bytes.
  ByteReader in(saved.bytes());
  for (std::uint64_t left = in.varint(); left > 0; --left) {
    SavedLine each;
    decode(in, each);
    if (!in.ok()) return false;
    const auto is_sound = [&each](const Claim& claim) {
      return leases::check_terms(each.name, claim.countdown.timeout).ok();
    };
    if (each.line.claims.empty() || !std::ranges::all_of(each.line.claims, is_sound)) return false;
    lines_[each.name] = std::move(each.line);
  }
  count();
  return in.done();
}

}  // namespace synod
