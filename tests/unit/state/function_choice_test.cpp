// The guarded archives must call the function that cereal would, or stored bytes change meaning.
#include <cstddef>

#include <gtest/gtest.h>

#include <synod/guarded_archive.hpp>

namespace synod::function_choice {

// Each kind of function writes its own label, and expects to read it.
template <class Archive>
void label(Archive& archive, char own) {
  char label = own;
  archive(label);
  EXPECT_EQ(label, own);
}

struct Member {
  template <class Archive>
  void serialize(Archive& archive) {
    label(archive, 'm');
  }
};

struct Free {};
template <class Archive>
void save(Archive& archive, const Free& /*value*/) {
  label(archive, 'f');
}
template <class Archive>
void load(Archive& archive, Free& /*value*/) {
  label(archive, 'f');
}

// These inherit both kinds, and choose a third one or one of the two.
struct ChoosesPair : Member, Free {
  template <class Archive>
  void save(Archive& archive) const {
    label(archive, 'p');
  }
  template <class Archive>
  void load(Archive& archive) {
    label(archive, 'p');
  }
};
struct ChoosesMember : Member, Free {};
struct ChoosesFree : Member, Free {};

}  // namespace synod::function_choice

CEREAL_SPECIALIZE_FOR_ALL_ARCHIVES(synod::function_choice::ChoosesPair,
                                   cereal::specialization::member_load_save);
CEREAL_SPECIALIZE_FOR_ALL_ARCHIVES(synod::function_choice::ChoosesMember,
                                   cereal::specialization::member_serialize);
CEREAL_SPECIALIZE_FOR_ALL_ARCHIVES(synod::function_choice::ChoosesFree,
                                   cereal::specialization::non_member_load_save);

namespace synod::function_choice {
namespace {

template <class T>
void expect_label(char expected) {
  T value;
  Bytes bytes;
  write_value(value, bytes);
  EXPECT_EQ(bytes, Bytes{static_cast<std::byte>(expected)});
  EXPECT_EQ(decode_value(bytes, value), "");
}

TEST(FunctionChoice, ATypeWithOneKindOfFunctionGetsThatOne) {
  expect_label<Member>('m');
  expect_label<Free>('f');
}

TEST(FunctionChoice, TheProgramChoosesAmongSeveralKinds) {
  expect_label<ChoosesPair>('p');
  expect_label<ChoosesMember>('m');
  expect_label<ChoosesFree>('f');
}

}  // namespace
}  // namespace synod::function_choice
