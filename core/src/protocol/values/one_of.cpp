#include <synod/detail/one_of.hpp>

#include <synod/replica.hpp>

namespace synod {
namespace {

template <class... Kinds>
void move_into(std::variant<Kinds...>& list, std::size_t place, void* moved) {
  using Move = void (*)(std::variant<Kinds...>&, void*);
  static constexpr Move kMoves[] = {[](std::variant<Kinds...>& to, void* from) {
    to.template emplace<Kinds>(std::move(*static_cast<Kinds*>(from)));
  }...};
  kMoves[place](list, moved);
}

}  // namespace

template <class Kinds>
OneOf<Kinds>::OneOf() = default;
template <class Kinds>
OneOf<Kinds>::OneOf(std::size_t place, void* moved) {
  move_into(*this, place, moved);
}
template <class Kinds>
OneOf<Kinds>::OneOf(const OneOf&) = default;
template <class Kinds>
OneOf<Kinds>::OneOf(OneOf&&) noexcept = default;
template <class Kinds>
OneOf<Kinds>& OneOf<Kinds>::operator=(const OneOf& other) {
  return *this = OneOf(other);
}
template <class Kinds>
OneOf<Kinds>& OneOf<Kinds>::operator=(OneOf&&) noexcept = default;
template <class Kinds>
OneOf<Kinds>::~OneOf() = default;

template class OneOf<EventKinds>;
template class OneOf<protocol::InputKinds>;
template class OneOf<protocol::MessageKinds>;
template class OneOf<RecordKinds>;

}  // namespace synod
