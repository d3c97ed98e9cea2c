#include <synod/value_format.hpp>

#include <stdexcept>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <cereal/types/string.hpp>
#include <cereal/types/vector.hpp>

#include <synod/detail/state_adapter.hpp>
#include <synod/prng.hpp>

#ifdef SYNOD_TEST_PROTOBUF
// NOLINTBEGIN(bugprone-suspicious-include,readability-identifier-naming)
#include <bank.pb.cc>
#include <lite.pb.cc>
// Each generated source with descriptors defines these two names.
#define schemas strict_schemas
#define file_default_instances strict_default_instances
#include <strict.pb.cc>
// NOLINTEND(bugprone-suspicious-include,readability-identifier-naming)

namespace bank {

template <class Archive>
void save(Archive& archive, const Wrapped& wrapped) {
  archive(wrapped.number());
}
template <class Archive>
void load(Archive& archive, Wrapped& wrapped) {
  std::int32_t number = 0;
  archive(number);
  wrapped.set_number(number);
}

}  // namespace bank
#endif

namespace {

struct Word {
  std::string text;
};

}  // namespace

template <>
struct synod::ValueFormat<Word> {
  static void write(const Word& word, Bytes& out) {
    ByteWriter(out).raw(std::as_bytes(std::span(word.text)));
  }
  static void read(std::span<const std::byte> bytes, Word& word) {
    if (bytes.size() > 8) throw std::invalid_argument("too long for a word");
    word.text = Payload::copy_of(bytes).text();
  }
};

namespace synod {
namespace {

using namespace std::string_literals;
using testing::HasSubstr;

template <class T>
std::string written(const T& value) {
  Bytes bytes(3);  // A value is appended.
  write_value(value, bytes);
  return std::string(Payload::of(bytes).text().substr(3));
}

template <class T>
std::string why_unwritten(const T& value) {
  return adapter::caught("writing", [&] { written(value); });
}

template <class T>
std::string why_unread(std::string_view bytes, T&& value) {
  return decode_value(std::as_bytes(std::span(bytes)), value);
}

template <class T>
struct Echo {
  using Entry = T;
  using Outcome = T;

  T apply(const ApplyContext& /*context*/, const T& entry) { return seen.emplace_back(entry); }
  template <class Archive>
  void serialize(Archive& archive) {
    archive(seen);
  }

  std::vector<T> seen;
};

Entry entry_with(Payload payload) {
  return {.id = {}, .kind = EntryKind::kState, .payload = std::move(payload)};
}

Payload with_a_label(std::string_view text) {
  return old_data::with_label(std::as_bytes(std::span(text)), {.id = {1, 2}});
}

// Takes the bytes through an entry, its kept outcome and a snapshot.
template <class T>
void expect_echo(std::string_view bytes) {
  static_assert(check_state<Echo<T>>() && KeepsOutcomes<Echo<T>>);
  StateAdapter<Echo<T>> adapter(std::make_unique<Echo<T>>());
  ASSERT_EQ(adapter.apply(RoundNum(1), entry_with(Payload::copy_of(bytes))).reason, "");
  Bytes outcome;
  ASSERT_TRUE(adapter.save_outcome(outcome));
  EXPECT_EQ(Payload::of(outcome).text(), bytes);
  EXPECT_TRUE(adapter.decode_outcome(Payload::of(outcome)).has_value());
  Bytes snapshot;
  ASSERT_TRUE(adapter.save(snapshot) && adapter.load(snapshot));
  EXPECT_EQ(written(adapter.state()->seen.at(0)), bytes);
}

TEST(ValueFormat, PlainBytesStayAsTheyAre) {
  expect_echo<Payload>("a\0\xff"s);
  expect_echo<Payload>("");
}

TEST(ValueFormat, ATypeForCerealKeepsItsBytes) {
  EXPECT_EQ(written("a"s), "\1\0\0\0\0\0\0\0a"s);
  EXPECT_EQ(written(Bytes{std::byte{'a'}}), "\1\0\0\0\0\0\0\0a"s);
}

TEST(ValueFormat, WithinAValueALengthComesFirst) {
  const std::string bytes = written(std::vector<Word>{{"ab"}});
  EXPECT_EQ(bytes, "\1\0\0\0\0\0\0\0\2\0\0\0\0\0\0\0ab"s);
  EXPECT_THAT(why_unread(bytes.substr(0, bytes.size() - 1), std::vector<Word>()),
              HasSubstr("ends too early"));
}

TEST(ValueFormat, WhatCannotBeReadIsNotWritten) {
  EXPECT_THAT(why_unwritten(Word{"far too long"}), HasSubstr("too long for a word"));
  EXPECT_THAT(why_unwritten(std::vector<Word>{{"far too long"}}), HasSubstr("too long for a word"));
}

TEST(ValueFormat, TheEndOfAnEntryIsNeverTakenForALabel) {
  expect_echo<Payload>(with_a_label("word").text());
  EXPECT_FALSE(old_data::split_label_of<Word>(with_a_label("word").bytes()).has_value());
  StateAdapter<Echo<Word>> adapter(std::make_unique<Echo<Word>>());
  EXPECT_THAT(adapter.apply(RoundNum(1), entry_with(with_a_label("word"))).reason,
              HasSubstr("too long for a word"));
}

#ifdef SYNOD_TEST_PROTOBUF

bank::Transfer transfer() {
  bank::Transfer message;
  message.set_from("Zo\xc3\xab");
  message.set_cents(-5);
  (*message.mutable_fees())["bank"] = 1;
  message.mutable_then()->set_from("Ann");
  message.set_receipt("\xff");
  message.set_id(7);
  message.set_rate(0.5F);
  return message;
}

bank::Transfer nested(int levels) {
  bank::Transfer message;
  bank::Transfer* last = &message;
  for (int level = 0; level < levels; ++level) last = last->mutable_then();
  return message;
}

TEST(ProtobufFormat, AMessageHasItsOwnBytes) {
  expect_echo<bank::Transfer>(transfer().SerializeAsString());
  expect_echo<bank::Transfer>("");
  expect_echo<bank::Transfer>("\x78\1");  // A field of a later release.
  lite::Account account;
  account.set_number(3);
  EXPECT_EQ(written(account), "\x08\3");
}

TEST(ProtobufFormat, AMessageWithCerealFunctionsKeepsTheirBytes) {
  bank::Wrapped wrapped;
  ASSERT_EQ(why_unread("\3\0\0\0"s, wrapped), "");
  EXPECT_EQ(written(wrapped), "\3\0\0\0"s);
  EXPECT_EQ(written(std::vector{wrapped}), "\1\0\0\0\0\0\0\0\3\0\0\0"s);
}

TEST(ProtobufFormat, AMapIsWrittenInTheOrderOfItsKeys) {
  bank::Transfer all;
  std::string in_order;
  for (char key = 'a'; key <= 'z'; ++key) {
    bank::Transfer one;
    (*one.mutable_fees())[{key}] = 1;
    in_order += one.SerializeAsString();
    all.MergeFrom(one);
  }
  EXPECT_EQ(written(all), in_order);
}

TEST(ProtobufFormat, AMessageThatProtobufWouldNotParseIsNotWritten) {
  bank::Transfer message;
  message.mutable_then()->set_from("\xff");
  EXPECT_THAT(why_unwritten(message), HasSubstr("not UTF-8 in bank.Transfer.from"));
  EXPECT_THAT(why_unwritten(strict::Order()), HasSubstr("lacks required fields: number"));
  EXPECT_THAT(why_unwritten(lite::Account()), HasSubstr("lite.Account lacks required fields"));
  EXPECT_EQ(why_unwritten(nested(100)), "");
  EXPECT_THAT(why_unwritten(nested(101)), HasSubstr("more than 100 levels"));
}

TEST(ProtobufFormat, BadBytesGetAShortReasonAndNoLog) {
  std::string parts;
  for (int i = 0; i < 1000; ++i) parts += "\x12\0"s;
  testing::internal::CaptureStderr();
  EXPECT_EQ(why_unread(parts, strict::Order()),
            "it does not decode: the Protobuf message strict.Order lacks required fields");
  EXPECT_THAT(why_unread("\x08\1\x1b\x22\1\xff\x1c", strict::Order()), HasSubstr("Note.text"));
  EXPECT_THAT(why_unread("\x0a\xff\xff\xff\xff\x07", bank::Transfer()), HasSubstr("malformed"));
  EXPECT_THAT(why_unread(std::string(100'000, '\x7b'), bank::Transfer()), HasSubstr("100 levels"));
  EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
}

TEST(ProtobufFormat, AcceptsWhatProtobufAcceptsAndNeverLogs) {
  // It ends with an unknown group, and a padded number.
  const std::string valid = written(transfer()) + "\x7b\x0a\1\xff\x7c\x10\x81\x80\0"s;
  Prng prng(1);
  int accepted = 0;
  std::vector<std::pair<std::string, bool>> verdicts;
  testing::internal::CaptureStderr();
  for (int i = 0; i < 5000; ++i) {
    std::string bytes = valid;
    for (int n = 0; n <= i % 3; ++n) bytes[prng.below(bytes.size())] = char(prng.below(256));
    verdicts.emplace_back(bytes, why_unread(bytes, bank::Transfer()).empty());
  }
  EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
  testing::internal::CaptureStderr();
  for (const auto& [bytes, is_accepted] : verdicts) {
    EXPECT_EQ(bank::Transfer().ParseFromString(bytes), is_accepted)
        << testing::PrintToString(bytes);
    accepted += is_accepted ? 1 : 0;
  }
  EXPECT_THAT(testing::internal::GetCapturedStderr(), HasSubstr("UTF-8"));
  EXPECT_GT(accepted, 500);
}

#endif

}  // namespace
}  // namespace synod
