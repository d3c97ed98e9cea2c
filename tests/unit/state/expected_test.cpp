// A std::expected as an outcome, an answer or a field.
#include <expected>
#include <sstream>
#include <vector>

#include <gtest/gtest.h>
#include <cereal/types/vector.hpp>

#include <synod/detail/outcomes/outcome_hash.hpp>
#include <synod/detail/printing.hpp>

namespace synod::expected_test {

struct Opaque {
  int value = 0;
};
// A program has written its own function for this one.
using Own = std::expected<Opaque, int>;
void serialize(auto& archive, Own& own) { archive(own->value); }

namespace {

enum class Failure : std::uint8_t { kNotFound = 4 };
using Count = std::expected<std::uint8_t, Failure>;
using Done = std::expected<void, Failure>;

static_assert(Serializable<Count> && Serializable<Done> &&
              Serializable<std::expected<Done, Count>>);
static_assert(!Serializable<std::expected<int, Opaque>>, "A node alone can still use it.");

template <class T>
std::vector<int> numbers_of(const T& value) {
  Bytes bytes;
  write_value(value, bytes);
  std::vector<int> numbers;
  for (const std::byte each : bytes) numbers.push_back(std::to_integer<int>(each));
  return numbers;
}

TEST(Expected, ItIsABoolAndThenTheValueOrTheError) {
  EXPECT_EQ(numbers_of(Count(7)), (std::vector{1, 7}));
  EXPECT_EQ(numbers_of(Count(std::unexpect, Failure::kNotFound)), (std::vector{0, 4}));
  EXPECT_EQ(numbers_of(Done()), std::vector{1});
  EXPECT_EQ(numbers_of(Done(std::unexpect, Failure::kNotFound)), (std::vector{0, 4}));
}

TEST(Expected, ItIsReadBackInsideAnotherValue) {
  const std::vector<std::expected<Done, Count>> written = {
      {},
      std::expected<Done, Count>(std::in_place, std::unexpect, Failure::kNotFound),
      std::unexpected(Count(7))};
  Bytes bytes;
  write_value(written, bytes);
  std::vector<std::expected<Done, Count>> read;
  ASSERT_EQ(decode_value(bytes, read), "");
  EXPECT_EQ(numbers_of(read), (std::vector{3, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 0, 4, 0, 1, 7}));
}

TEST(Expected, AProgramsOwnFunctionKeepsItsBytes) {
  EXPECT_EQ(numbers_of(Own(Opaque{7})), (std::vector{7, 0, 0, 0}));
}

TEST(Expected, AValueAndAnErrorHaveDifferentHashes) {
  struct Counting {
    using Outcome = Count;
  };
  EXPECT_NE(adapter::hash_of_typed<Counting>(Count(4), 0),
            adapter::hash_of_typed<Counting>(std::unexpected(Failure::kNotFound), 0));
}

TEST(Expected, ItPrints) {
  std::ostringstream out;
  printing::Printer(out).add(std::vector<std::expected<int, int>>{1, std::unexpected(2)});
  printing::Printer(out).add(std::expected<void, int>());
  EXPECT_EQ(out.str(), "[1, error 2]none");
}

}  // namespace
}  // namespace synod::expected_test
