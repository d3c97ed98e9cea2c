#include <synod/simulation/list_state.hpp>

#include <synod/fields.hpp>
#include <synod/hash.hpp>

#include <algorithm>
#include <optional>
#include <utility>

namespace synod::simulation {
namespace {

constexpr std::size_t kTextMax = 1u << 20;
constexpr std::size_t kMembersMax = 64;
constexpr std::uint64_t kWindowMax = 1024;
constexpr std::string_view kMembers = "members";
constexpr std::string_view kQuorums = "quorums";
constexpr std::string_view kWindow = "window";

// The words of a command, one after the other.
class Words {
 public:
  explicit Words(std::string_view text) : text_(text) {}

  // Empty at the end.
  std::string_view next() {
    const std::size_t space = text_.find(' ');
    const std::string_view word = text_.substr(0, space);
    text_ = space == std::string_view::npos ? std::string_view() : text_.substr(space + 1);
    return word;
  }

 private:
  std::string_view text_;
};

std::optional<std::uint64_t> number(std::string_view text) {
  constexpr std::size_t kDigitsMax = 18;
  if (text.empty() || text.size() > kDigitsMax) return std::nullopt;
  std::uint64_t value = 0;
  for (const char digit : text) {
    if (digit < '0' || digit > '9') return std::nullopt;
    value = value * 10 + static_cast<std::uint64_t>(digit - '0');
  }
  return value;
}

// Parses two numbers around `separator`. The second defaults to `otherwise`.
std::optional<std::pair<std::uint64_t, std::uint64_t>> pair_of(std::string_view word,
                                                               char separator,
                                                               std::uint64_t otherwise) {
  const std::size_t middle = word.find(separator);
  const auto first = number(word.substr(0, middle));
  const auto second =
      middle == std::string_view::npos ? std::optional(otherwise) : number(word.substr(middle + 1));
  if (!first || !second) return std::nullopt;
  return std::pair(*first, *second);
}

// "pal": proposes, accepts, learns.
Roles roles_of(std::string_view letters) {
  const auto has = [letters](char letter) { return letters.contains(letter); };
  return {has('p'), has('a'), has('l')};
}

std::string letters_of(const Roles& roles) {
  return std::string(roles.propose ? "p" : "") + (roles.accept ? "a" : "") +
         (roles.learn ? "l" : "");
}

std::optional<Cluster> cluster_of(Words words) {
  Cluster cluster;
  for (std::string_view word = words.next(); !word.empty(); word = words.next()) {
    if (word == kQuorums) {
      const auto policy = pair_of(words.next(), '/', 0);
      if (!policy) return std::nullopt;
      cluster.policy = {policy->first, policy->second};
      continue;
    }
    const std::size_t end = std::min(word.find(':'), word.size());
    const auto member = pair_of(word.substr(0, end), '*', 1);
    if (!member || member->second > kWindowMax) return std::nullopt;
    cluster.members.push_back(
        Member{.id = NodeId(member->first), .weight = static_cast<std::uint32_t>(member->second)});
    if (end < word.size()) cluster.members.back().roles = roles_of(word.substr(end + 1));
  }
  if (!refusal(cluster, kMembersMax).empty()) return std::nullopt;
  return cluster;
}

// The list only grows, so its length is all that has to be frozen.
class FrozenList final : public FrozenState {
 public:
  explicit FrozenList(const std::vector<ListState::Item>& items)
      : items_(items), end_(items.size()) {}

  Next save_piece(Bytes& out) override {
    if (next_ == end_) return Next::kEnd;
    const ListState::Item& item = items_.at(next_++);
    ByteWriter writer(out);
    writer.varint(item.round.value());
    writer.varint(item.id.origin.round.value());
    writer.u32(item.id.origin.key);
    writer.varint(item.id.number);
    writer.text(item.text);
    return Next::kPiece;
  }

 private:
  const std::vector<ListState::Item>& items_;
  std::size_t end_;
  std::size_t next_ = 0;
};

}  // namespace

ListState::ListState(std::uint64_t concurrency, MakeComponents components)
    : initial_(concurrency), window_(concurrency), make_components_(std::move(components)) {
  make_components();
}

void ListState::make_components() {
  if (make_components_) owned_ = make_components_();
  std::vector<Component*> pointers;
  for (const auto& each : owned_) pointers.push_back(each.get());
  components_ = ComponentSet(std::move(pointers));
}

std::string ListState::command(const Cluster& cluster) {
  std::string text(kMembers);
  for (const Member& member : cluster.members) {
    text.append(" ").append(to_string(member.id));
    if (member.weight != 1) text.append("*").append(std::to_string(member.weight));
    if (member.roles != Roles{}) text.append(":").append(letters_of(member.roles));
  }
  const QuorumPolicy& policy = cluster.policy;
  if (policy == QuorumPolicy{}) return text;
  return text + " quorums " + std::to_string(policy.phase1) + "/" + std::to_string(policy.phase2);
}

std::string ListState::command(std::uint64_t concurrency) {
  return std::string(kWindow) + " " + std::to_string(concurrency);
}

void ListState::obey(std::string_view text) {
  Words words(text);
  const std::string_view verb = words.next();
  if (verb == kMembers) {
    auto cluster = cluster_of(words);
    if (!cluster) return;
    cluster_ = std::make_shared<const Cluster>(std::move(*cluster));
  } else if (verb == kWindow) {
    const auto window = number(words.next());
    if (window && *window >= 1 && *window <= kWindowMax) window_ = *window;
  }
}

ApplyResult ListState::apply(RoundNum round, const Entry& entry) {
  applied_ = round;
  const bool is_for_component = entry.kind == EntryKind::kComponent;
  sums_.add(round, is_for_component ? 0 : hash_of(entry.id));
  if (is_for_component) return components_.apply(round, entry);
  items_.push_back({round, entry.id, std::string(entry.payload.text())});
  obey(entry.payload.text());
  return {};
}

void ListState::skip(RoundNum round, const Entry& entry, SkipReason reason) {
  if (reason == SkipReason::kTime) components_.pass(round, entry);
  sums_.add(round, 0);
  applied_ = round;
}

// The digest covers the round, so it differs if the node takes it outside the marker's round.
std::optional<std::uint64_t> ListState::digest() const {
  std::uint64_t digest = mix(applied_.value()) + window_ + synod::fingerprint(components_.save());
  for (const Item& item : items_) digest = mix(digest ^ hash_of(item.id)) + item.round.value();
  return digest;
}

bool ListState::save_outcome(Bytes& out) {
  const auto text = std::as_bytes(std::span(items_.back().text));
  out.append_range(text);
  return true;
}

bool ListState::save(Bytes& out) const {
  ByteWriter writer(out);
  writer.u64(applied_.value());
  writer.u64(window_);
  writer.boolean(cluster_ != nullptr);
  if (cluster_ != nullptr) encode(*cluster_, writer);
  writer.varint(items_.size());
  writer.raw(components_.save());
  return true;
}

std::unique_ptr<FrozenState> ListState::freeze() { return std::make_unique<FrozenList>(items_); }

bool ListState::load_piece(std::span<const std::byte> bytes) {
  ByteReader reader(bytes);
  Item& item = items_.emplace_back();
  item.round = RoundNum(reader.varint());
  item.id.origin.round = RoundNum(reader.varint());
  item.id.origin.key = reader.u32();
  item.id.number = reader.varint();
  item.text = std::string(reader.text(kTextMax));
  if (!reader.done()) drop();
  return reader.done();
}

bool ListState::load(std::span<const std::byte> bytes) {
  ByteReader reader(bytes);
  applied_ = RoundNum(reader.u64());
  window_ = reader.u64();
  if (reader.u8() != 0) {
    Cluster cluster;
    decode(reader, cluster);
    cluster_ = std::make_shared<const Cluster>(std::move(cluster));
  }
  if (reader.varint() != items_.size()) reader.fail();
  make_components();
  if (reader.left() > 0 && !components_.load(reader).empty()) reader.fail();
  if (!reader.done()) drop();
  return reader.done();
}

void ListState::drop() {
  applied_ = {};
  window_ = initial_;
  cluster_.reset();
  items_.clear();
  sums_.clear();
  components_ = {};
}

bool ListState::reset() {
  drop();
  make_components();
  return true;
}

}  // namespace synod::simulation
