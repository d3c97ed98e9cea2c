// A program's own ways to print the library's types win, and none becomes ambiguous.
#include <ostream>
#include <sstream>
#include <utility>

#include <gtest/gtest.h>

#include <synod/event.hpp>

// A program declares these wherever it likes.
std::ostream& operator<<(std::ostream& out, synod::Fate /*fate*/) { return out << "global"; }
std::ostream& operator<<(std::ostream& out, const std::pair<int, int>& /*pair*/) {
  return out << "pair";
}

namespace synod {

template <class Tag>
std::ostream& operator<<(std::ostream& out, Number<Tag> /*number*/) {
  return out << "any number";
}
template <class Stream>
Stream& operator<<(Stream& out, const RoundRange& /*range*/)
  requires(std::derived_from<Stream, std::ostream>)
{
  out << "any stream";
  return out;
}
std::ostream& operator<<(std::ostream& out, const Event& /*event*/) { return out << "any event"; }
void PrintTo(const Member& /*member*/, std::ostream* out) { *out << "member"; }

}  // namespace synod

#include <synod/simulation/detail/value_text.hpp>

namespace {

template <class T>
std::string shown(const T& value) {
  std::ostringstream out;
  out << value;
  return out.str();
}

TEST(OwnOperators, WinOverTheLibrarys) {
  EXPECT_EQ(shown(synod::Fate::kUnknown), "global");
  EXPECT_EQ(shown(synod::NodeId(1)), "any number");
  EXPECT_EQ(shown(synod::ClusterId(1)), "any number") << "through its base";
  EXPECT_EQ(shown(synod::RoundRange()), "any stream");
  EXPECT_EQ(shown(synod::Warning()), "any event") << "through a conversion";
  EXPECT_EQ(testing::PrintToString(synod::Member()), "member");
  EXPECT_EQ(shown(synod::QuorumPolicy()), "{phase1=0, phase2=0}") << "the program has none";
}

TEST(OwnOperators, AGlobalOneServesTheSimulator) {
  EXPECT_EQ(synod::simulation::text_of(std::pair(1, 2)), "pair");
}

}  // namespace
