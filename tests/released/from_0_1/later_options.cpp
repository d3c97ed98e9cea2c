// Structs with deprecated members give a program for 0.2 no warning. g++ has some only if it
// optimises.
#include <synod/decorations/catch_up.hpp>
#include <synod/decorations/delegation.hpp>
#include <synod/node_options.hpp>
#include <synod/request_options.hpp>
#include <synod/storage.hpp>

template <class T>
[[gnu::noinline]] void take(T value = {}) {
  (void)value;
}

template <class T>
void use_each_way() {
  take<T>();
  take(T());
  T plain;
  T braced{};
  plain = std::move(braced);
  take(std::make_unique<T>(std::move(plain)));
}

void cancel_snapshot(synod::Storage& storage) { storage.save({}, nullptr); }

void use_options() {
  use_each_way<synod::EntryId>();
  use_each_way<synod::Limits>();
  use_each_way<synod::NodeOptions>();
  use_each_way<synod::AppendOptions>();
  use_each_way<synod::AppendRequest>();
  use_each_way<synod::CatchUp::Options>();
  use_each_way<synod::Delegation::Options>();
  take<synod::EntryId>({.number = 1});
  take<synod::Limits>({.reads_max = 1});
  take<synod::NodeOptions>({.id = synod::NodeId(1), .cluster = "name"});
  take<synod::CatchUp::Options>({.range_rounds = 1});
  take<synod::Delegation::Options>({.dissents = true});
}
