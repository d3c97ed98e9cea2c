// Visits the members of a plain struct, which then needs no list of them.
#pragma once

#include <cstddef>

namespace synod::protocol {

struct AnyMember {
  template <class Member>
  operator Member() const;
};

// The most initialisers that the struct takes. A wrong count does not compile below.
template <class Struct, class... Members>
consteval std::size_t count_members() {
  if constexpr (requires { Struct{Members()..., AnyMember()}; }) {
    return count_members<Struct, Members..., AnyMember>();
  }
  return sizeof...(Members);
}

#define SYNOD_IF_MEMBERS(count, ...) \
  if constexpr (kCount == (count)) { \
    auto& [__VA_ARGS__] = value;     \
    visit(__VA_ARGS__);              \
  }

template <class Struct, class Visit>
void visit_members([[maybe_unused]] Struct& value, [[maybe_unused]] Visit& visit) {
  constexpr std::size_t kCount = count_members<Struct>();
  static_assert(kCount <= 16 && (kCount > 0 || sizeof(Struct) == 1),
                "give the struct a SYNOD_RECORDED");
  SYNOD_IF_MEMBERS(1, a)
  SYNOD_IF_MEMBERS(2, a, b)
  SYNOD_IF_MEMBERS(3, a, b, c)
  SYNOD_IF_MEMBERS(4, a, b, c, d)
  SYNOD_IF_MEMBERS(5, a, b, c, d, e)
  SYNOD_IF_MEMBERS(6, a, b, c, d, e, f)
  SYNOD_IF_MEMBERS(7, a, b, c, d, e, f, g)
  SYNOD_IF_MEMBERS(8, a, b, c, d, e, f, g, h)
  SYNOD_IF_MEMBERS(9, a, b, c, d, e, f, g, h, i)
  SYNOD_IF_MEMBERS(10, a, b, c, d, e, f, g, h, i, j)
  SYNOD_IF_MEMBERS(11, a, b, c, d, e, f, g, h, i, j, k)
  SYNOD_IF_MEMBERS(12, a, b, c, d, e, f, g, h, i, j, k, l)
  SYNOD_IF_MEMBERS(13, a, b, c, d, e, f, g, h, i, j, k, l, m)
  SYNOD_IF_MEMBERS(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n)
  SYNOD_IF_MEMBERS(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o)
  SYNOD_IF_MEMBERS(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p)
}

#undef SYNOD_IF_MEMBERS

}  // namespace synod::protocol
