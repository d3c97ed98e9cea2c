// Any bytes as a client's request, and as a node's answer. Each request has one form.
#include <synod/detail/check.hpp>
#include <synod/feed_page.hpp>
#include <synod/fields.hpp>

#include <cstring>

#include "groups/client/group_messages.hpp"
#include "requests/client_messages.hpp"
#include "support/allocation_bound.hpp"

namespace {

using namespace synod;
using namespace synod::client_detail;

// An error keeps 128 sections of votes, however short they are.
constexpr testing::Allowance kAnswerAllowance{.constant = 8192};

bool decode_and_compare(std::span<const std::byte> body, auto& value) {
  if (!client_detail::decode(body, value)) return false;
  const Bytes frame = frame_of(value);
  SYNOD_CHECK(decode_head(frame).bytes == body.size() &&
                  std::memcmp(frame.data() + kFrameHeadBytes, body.data(), body.size()) == 0,
              "a value has one form");
  return true;
}

void fuzz_request(std::span<const std::byte> body) {
  const testing::AllocationBound bound(body.size());
  (void)decode_number(body);
  Login login;
  (void)decode_and_compare(body, login);
  Request request;
  if (!decode_and_compare(body, request)) return;
  (void)misdirected(request, "a", ClusterId(1));
  (void)groups::target_in(request.name, "a");
}

// An answer need not come out as it went in: the reader drops the excess sections of a vote.
void fuzz_answer(std::span<const std::byte> body) {
  const testing::AllocationBound bound(body.size(), kAnswerAllowance);
  Answer answer;
  SessionId session;
  if (client_detail::decode(body, answer)) (void)client_detail::decode(answer.value, session);
}

// An entry of a page takes six bytes at least, and 72 in memory beside its payload.
void fuzz_values(std::span<const std::byte> value) {
  const testing::AllocationBound bound(value.size(), {.factor = 24});
  FeedPage<Payload> page;
  (void)from_bytes(value, page);
  WithRound<Payload> answer;
  (void)from_bytes(value, answer);
}

// A machine in a route takes two bytes at least, and 40 in memory.
template <class Value>
void fuzz_group_value(std::span<const std::byte> bytes) {
  const testing::AllocationBound bound(bytes.size(), {.factor = 24});
  Value value;
  (void)from_bytes(bytes, value);
}

}  // namespace

// The worst case is longer than the fuzzer's inputs.
extern "C" int LLVMFuzzerInitialize(int* /*count*/, char*** /*arguments*/) {
  const AppendError error{.rejections = std::vector(64, Refusal{NodeId(1), VoteSections(64)})};
  const Bytes frame = frame_of(Answer{1, {}, error, {}});
  fuzz_answer(std::span(frame).subspan(kFrameHeadBytes));
  return 0;
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* input, std::size_t size) {
  const auto body = std::as_bytes(std::span(input, size));
  fuzz_request(body);
  fuzz_answer(body);
  fuzz_values(body);
  fuzz_group_value<groups::GroupRoute>(body);
  fuzz_group_value<groups::CatalogRequest>(body);
  fuzz_group_value<groups::CatalogVerdict>(body);
  fuzz_group_value<AddressNote>(body);
  fuzz_group_value<MemberPorts>(body);
  return 0;
}
