// A server whose state asks for its callers. With SYNOD_DESK_GROUPS in the environment, it is a
// host of groups. The outcome of an entry is "CALLER:ENTRY;", and an answer is "CALLER sees " and
// all outcomes so far.
#include <cstdlib>
#include <stdexcept>
#include <string>
#include <utility>

#include <cereal/types/string.hpp>
#include <synod/feed.hpp>
#include <synod/groups/config.hpp>
#include <synod/http.hpp>

namespace {

std::string name_of(const synod::Caller& caller) {
  if (caller.kind == synod::CallerKind::kUnknown) return "(unknown)";
  return caller.is_server() ? "(server)" : caller.user;
}

struct Desk {
  using Entry = synod::Payload;
  using Outcome = synod::Payload;
  using Query = synod::Payload;

  Outcome apply(const synod::CallContext& context, const Entry& said) {
    if (said.text() == "throw") throw std::runtime_error("the secret of " + context.caller.user);
    const std::string line = name_of(context.caller).append(":").append(said.text()).append(";");
    book += line;
    return synod::Payload::copy_of(line);
  }
  [[nodiscard]] synod::Payload answer(const synod::Caller& caller, const Query& /*query*/) const {
    return synod::Payload::copy_of(name_of(caller) + " sees " + book);
  }
  void serialize(auto& archive) { archive(book); }

  std::string book;
};

absl::Status add_feed(synod::Node<Desk>& node) {
  node.decorate<synod::Feed>();
  return absl::OkStatus();
}

}  // namespace

int main(int count, char** words) {
  synod::ServeOptions options{.node = {.cluster = "desk"},
                              .client_port = {.http = synod::http_for<Desk>()}};
  if (std::getenv("SYNOD_DESK_GROUPS") == nullptr)
    return synod::serve<Desk>(count, words, std::move(options), {.before_start = add_feed});
  return synod::groups::serve(
      count, words, {.kinds = {synod::groups::kind<Desk>("desk")}, .server = std::move(options)});
}
