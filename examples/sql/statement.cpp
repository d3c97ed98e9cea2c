#include "sql/statement.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <new>
#include <optional>
#include <string_view>
#include <utility>

#include <absl/strings/ascii.h>

namespace sql {
namespace {

using Kind = Statement::Kind;

// The arguments are those of SQLite's authorizer.
Statement statement_with(int action, std::string_view first, const char* second) {
  const auto lower = [](std::string_view name) { return absl::AsciiStrToLower(std::string(name)); };
  switch (action) {
    case SQLITE_SELECT:
      return {"", Kind::kQuery};
    case SQLITE_PRAGMA:
      return {"", Kind::kPragma, lower(first), second != nullptr};
    case SQLITE_TRANSACTION:
      if (first == "BEGIN") return {"", Kind::kBegin};
      return {"", first == "COMMIT" ? Kind::kCommit : Kind::kRollBack};
    case SQLITE_SAVEPOINT:
      if (first == "BEGIN") return {"", Kind::kSavepoint, lower(second)};
      return {"", first == "RELEASE" ? Kind::kRelease : Kind::kRollBackTo, lower(second)};
    case SQLITE_INSERT:
      return {"", first == "sqlite_temp_master" ? Kind::kCreateTemporary : Kind::kOther};
    default:
      return {};
  }
}

}  // namespace

Parser::Parser() : handle_(nullptr, sqlite3_close) {
  sqlite3* handle = nullptr;
  const int code = sqlite3_open(":memory:", &handle);
  handle_.reset(handle);
  if (code != SQLITE_OK) throw std::bad_alloc();
}

Statement Parser::parse(std::string text) {
  std::optional<Statement> found;
  const auto note = [](void* result, int action, const char* first, const char* second,
                       const char* /*schema*/, const char* /*trigger*/) {
    auto& earliest = *static_cast<std::optional<Statement>*>(result);
    if (!earliest) earliest = statement_with(action, first == nullptr ? "" : first, second);
    return SQLITE_IGNORE;
  };
  sqlite3_set_authorizer(handle_.get(), note, &found);
  sqlite3_stmt* prepared = nullptr;
  const int code = sqlite3_prepare_v2(handle_.get(), text.c_str(), -1, &prepared, nullptr);
  const bool is_explained = sqlite3_stmt_isexplain(prepared) != 0;
  sqlite3_finalize(prepared);
  sqlite3_set_authorizer(handle_.get(), nullptr, nullptr);
  // SQLite would stop at a zero byte. The node names that error, like all others.
  const bool is_sound = code == SQLITE_OK && !text.contains('\0');
  if (!found || !is_sound || (is_explained && found->kind != Kind::kQuery)) found.emplace();
  found->text = std::move(text);
  return *std::move(found);
}

void Savepoints::follow(const Statement& statement) {
  if (statement.kind == Kind::kSavepoint) return names_.push_back(statement.name);
  const bool releases = statement.kind == Kind::kRelease;
  if (!releases && statement.kind != Kind::kRollBackTo) return;
  const auto found = std::find(names_.rbegin(), names_.rend(), statement.name);
  if (found != names_.rend()) names_.erase(found.base() - (releases ? 1 : 0), names_.end());
}

}  // namespace sql
