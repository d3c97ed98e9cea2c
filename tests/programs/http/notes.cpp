// A server whose entries, outcomes and queries are plain bytes. The outcome of a note is the number
// of notes so far, a colon and the note.
#include <cstdint>
#include <stdexcept>
#include <string>

#include <synod/config.hpp>
#include <synod/feed.hpp>
#include <synod/http.hpp>

namespace {

struct Notes {
  using Entry = synod::Payload;
  using Outcome = synod::Payload;
  using Query = synod::Payload;

  Outcome apply(const synod::ApplyContext& /*context*/, const Entry& note) {
    return synod::Payload::copy_of(std::to_string(++count).append(":").append(note.text()));
  }
  [[nodiscard]] std::uint64_t answer(const Query& query) const {
    if (query.text() == "throw") throw std::runtime_error("as asked \xff");
    return count;
  }
  void serialize(auto& archive, std::uint32_t /*version*/) { archive(count); }

  std::uint64_t count = 0;
};

absl::Status add_feed(synod::Node<Notes>& node) {
  node.decorate<synod::Feed>();
  return absl::OkStatus();
}

}  // namespace

int main(int count, char** words) {
  return synod::serve<Notes>(
      count, words,
      {.node = {.cluster = "notes"}, .client_port = {.http = synod::http_for<Notes>()}},
      {.before_start = add_feed});
}
