#include "client/client_trace.hpp"

#include <variant>

#include <absl/strings/str_cat.h>

#include <synod/status.hpp>
#include <synod/status_line.hpp>

namespace synod::client_detail {
namespace {

std::string in_words(const OpenRequest&) { return "open a session"; }
std::string in_words(const OpenOrderedRequest&) { return "open an ordered session"; }
std::string in_words(const EndRequest&) { return "end the session"; }
std::string in_words(const AppendMessage& append) {
  return absl::StrCat("append entry ", append.entry.number, " of the session",
                      append.entry.is_first || !append.key.empty() ? "" : " again",
                      append.key.empty() ? "" : " with a key", ", ", append.payload.size(),
                      " bytes");
}
std::string in_words(const AskRequest& ask) {
  return absl::StrCat("ask a ", ask.stale ? "stale" : "linearizable", " query, ", ask.query.size(),
                      " bytes");
}
std::string in_words(const AskWithRound& ask) {
  return in_words(static_cast<const AskRequest&>(ask)) + ", with its round";
}
std::string in_words(const WaitRequest&) { return "wait until the state is ready for the query"; }
std::string in_words(const FollowRequest& follow) {
  return "follow the log after round " + to_string(follow.after);
}

}  // namespace

std::string trace_line(const std::string& node, const Request& request) {
  const StateVersion needs = version_in(request.number);
  return absl::StrCat("request ", count_in(request.number), " to ", node, ": ",
                      std::visit([](const auto& what) { return in_words(what); }, request.what),
                      needs > 0 ? absl::StrCat(", of version ", needs) : "");
}

std::string trace_line(const std::string& node, const Answer& answer) {
  return absl::StrCat("answer ", count_in(answer.number), " from ", node, ": ",
                      answer.error.has_value()
                          ? "failed, " + reason_line(to_status(*answer.error))
                          : absl::StrCat("done, ", answer.value.size(), " bytes"));
}

}  // namespace synod::client_detail
