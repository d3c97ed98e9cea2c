#line 10 "docs/how-to/storage.md"
#include <synod/node_options.hpp>
#include <synod/runtime.hpp>
#include <synod/storage.hpp>

std::unique_ptr<synod::Storage> open_mine(synod::Runtime& runtime);

synod::StorageFactory mine() {
  return [](const synod::HostContext& host) -> absl::StatusOr<std::unique_ptr<synod::Storage>> {
    return open_mine(host.runtime);
  };
}
