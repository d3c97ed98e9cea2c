#include <functional>
#include <utility>

#include <synod/journal.hpp>
#include <synod/memory_storage.hpp>
#include <synod/node_options.hpp>
#include <synod/posix_file_system.hpp>
#include <synod/tcp_communicator.hpp>

#include "host/shared/descriptor_watch.hpp"
#include "host/watch/death_notes.hpp"
#include "journal/migration_advice.hpp"

namespace synod {
namespace {

// A base class, so that the files outlive the journal.
struct OwnFiles {
  PosixFileSystem files;
};

// A journal together with the directory that it is in.
class JournalInDirectory final : private OwnFiles, public Journal, public watch::InDirectory {
 public:
  JournalInDirectory(std::string directory, Copies copies, const HostContext& context)
      : OwnFiles{
            PosixFileSystem(directory, std::bind_front(&Runtime::post, &context.runtime),
                            {.fastest = context.write_path, .watch = watch_on(context.strand)})},
        Journal(files, {.cluster = context.cluster, .node = context.id, .copies = copies}),
        directory_(std::move(directory)) {}

  void load(LoadDone done) override { Journal::load(naming_directory(std::move(done))); }
  void load_in_parts(LoadDone done) override { open_for_parts(naming_directory(std::move(done))); }
  void keep_past(const PastSize& size) override { keep_past_records(size); }
  [[nodiscard]] const std::string& directory() const override { return directory_; }

 private:
  [[nodiscard]] LoadDone naming_directory(LoadDone done) const {
    return [directory = directory_, done = std::move(done)](absl::StatusOr<Loaded> loaded) mutable {
      if (loaded.ok()) return done(std::move(loaded));
      done(journal_format::with_directory(loaded.status(), directory));
    };
  }

  std::string directory_;
};

}  // namespace

CommunicatorFactory tcp(std::string address, TcpOptions options) {
  return [address = std::move(address), options = std::move(options)](
             const HostContext& node) -> absl::StatusOr<std::unique_ptr<Communicator>> {
    TcpOptions own = options;
    own.limits = node.limits;
    auto communicator = std::make_unique<TcpCommunicator>(node.strand, address, std::move(own));
    if (const absl::Status listening = communicator->listen(); !listening.ok()) return listening;
    return communicator;
  };
}

CommunicatorFactory tcp(std::string address) { return tcp(std::move(address), {}); }

CommunicatorFactory tls(std::string address, std::shared_ptr<Tls> certificates) {
  return [address = std::move(address), certificates = std::move(certificates)](
             const HostContext& node) -> absl::StatusOr<std::unique_ptr<Communicator>> {
    if (certificates == nullptr) {
      return absl::InvalidArgumentError(
          "synod::tls() needs certificates from load_tls(). For plain TCP, use synod::tcp()");
    }
    return tcp(address, {.tls = certificates})(node);
  };
}

StorageFactory journal(std::string directory, Copies copies) {
  return [directory = std::move(directory),
          copies](const HostContext& context) -> absl::StatusOr<std::unique_ptr<Storage>> {
    return std::make_unique<JournalInDirectory>(directory, copies, context);
  };
}

StorageFactory memory() {
  return [](const HostContext& context) -> absl::StatusOr<std::unique_ptr<Storage>> {
    return std::make_unique<MemoryStorage>(context.runtime);
  };
}

}  // namespace synod
