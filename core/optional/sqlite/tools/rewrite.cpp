#include <synod/sqlite.hpp>

#include "protocol/snapshots/head_rows.hpp"
#include "sqlite/tools/copies.hpp"
#include "sqlite/tools/verbs.hpp"

namespace synod::sqlite_tool {
namespace {

void require_rows(PlainConnection& source, const std::string& path) {
  const HeadRow row{kHeadRow,
                    Payload::copy_of(source.first("SELECT value FROM synod_head WHERE key = 0"))};
  if (!protocol::decode_rows({&row, 1}).has_value())
    database::refuse_call(path + " has no rows that this release can read");
}

// From the rename on, a node that opens the database finishes the replacement.
void make_ready(const std::string& path, bool trusts, const std::string& extension) {
  database::File lock(path + "-lock", O_RDWR | O_CREAT);
  lock.lock(path);
  if (database::exists(path + "-ready")) return;
  if (!trusts && database::exists(path + "-damaged")) {
    database::refuse_call(path + " is damaged: let the node fetch another, or see --trust");
  }
  using enum PlainConnection::Use;
  const ScratchFile copy(path + "-rewritten");
  PlainConnection source(path, trusts ? kRead : kReadChecked);
  source.load(extension);
  require_rows(source, path);
  if (!source.copy_to(copy.path(), /*is_for_node=*/true)) {
    database::refuse_call(
        path + " uses a collation or a function of its program: give it with --extension");
  }
  if (!write_trailers(copy.path(), /*has_checksums=*/true)) {
    database::refuse_call(path + " gets no checksums, because SQLite left no room in its pages");
  }
  database::rename_file(copy.path(), path + "-ready");
}

}  // namespace

void rewrite(const std::string& file, bool trusts, const std::string& extension) {
  if (!database::exists(file)) database::refuse_call(file + " does not exist");
  const std::string path = database::resolved(file);
  make_ready(path, trusts, extension);
  database::require(sqlite(path)->open().status());
}

}  // namespace synod::sqlite_tool
