#include <synod/detail/lifetime.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include <gtest/gtest.h>

namespace synod {
namespace {

TEST(Lifetime, ACallbackAndItsCopiesRunUntilTheOwnerIsDestroyed) {
  std::optional<Lifetime> lifetime(std::in_place);
  int sum = 0;
  const std::function<void(int)> add = lifetime->guard([&sum](int more) { sum += more; });
  std::function<void(int)> copy = add;
  add(1);
  copy(2);
  lifetime.reset();
  add(4);
  copy(8);
  EXPECT_EQ(sum, 3);
}

TEST(Lifetime, EndStopsEarlierAndLaterCallbacks) {
  Lifetime lifetime;
  int calls = 0;
  auto earlier = lifetime.guard([&calls] { ++calls; });
  lifetime.end();
  earlier();
  lifetime.guard([&calls] { ++calls; })();
  EXPECT_EQ(calls, 0);
}

TEST(Lifetime, ACallbackAndItsArgumentsNeedNotBeCopyable) {
  const Lifetime lifetime;
  int sum = 0;
  auto add = [&sum, own = std::make_unique<int>(1)](std::unique_ptr<int> more) mutable {
    sum = *std::exchange(own, nullptr) + *more;
  };
  lifetime.guard(std::move(add))(std::make_unique<int>(2));
  EXPECT_EQ(sum, 3);
}

TEST(Lifetime, AWatchSeesAnEndInsideACallback) {
  auto lifetime = std::make_unique<Lifetime>();
  const Lifetime::Watch watch = lifetime->watch();
  lifetime->guard([&] {
    EXPECT_FALSE(watch.has_ended());
    lifetime.reset();
    EXPECT_TRUE(watch.has_ended());
  })();
  EXPECT_EQ(lifetime, nullptr);
}

}  // namespace
}  // namespace synod
