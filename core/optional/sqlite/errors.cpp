#include "sqlite/errors.hpp"

#include <sqlite3.h>

#include <cerrno>

namespace synod {

bool SqlError::is_constraint() const { return (code_ & 0xff) == SQLITE_CONSTRAINT; }

bool detail::is_local_sql_error(int code) {
  switch (code & 0xff) {
    case SQLITE_AUTH:
    case SQLITE_CONSTRAINT:
    case SQLITE_ERROR:
    case SQLITE_LOCKED:  // Without a shared cache, only the connection's own statements lock.
    case SQLITE_MISMATCH:
    case SQLITE_MISUSE:
    case SQLITE_RANGE:
    case SQLITE_TOOBIG:
      return false;
    default:
      return true;
  }
}

bool detail::is_inconsistency(int code) {
  return code == SQLITE_CORRUPT_VTAB || code == SQLITE_CORRUPT_INDEX ||
         code == SQLITE_CORRUPT_SEQUENCE;
}

int detail::refined_sql_error(sqlite3* handle, int code) {
  // SQLite reports every other lock that it cannot get as busy. This one follows the commit that
  // gives a new file its log, which can be repeated.
  if (code == SQLITE_IOERR_RDLOCK) return SQLITE_BUSY;
  const bool is_of_system = (code & 0xff) == SQLITE_CANTOPEN || (code & 0xff) == SQLITE_IOERR;
  if (!is_of_system || code == SQLITE_IOERR_FSYNC) return code;
  const int error = sqlite3_system_errno(handle);
  const bool passes = error == EMFILE || error == ENFILE || error == ENOSPC || error == EDQUOT;
  return passes ? SQLITE_FULL : code;
}

absl::Status detail::status_of_sql_error(int code, const std::string& path,
                                         const std::string& message) {
  const std::string text = path + ": " + message;
  if (code == SQLITE_IOERR_NOMEM || code == SQLITE_IOERR_SHMSIZE) code = SQLITE_FULL;
  if (code == SQLITE_IOERR_DATA || code == SQLITE_IOERR_CORRUPTFS) code = SQLITE_CORRUPT;
  switch (code & 0xff) {
    case SQLITE_BUSY:
    case SQLITE_PROTOCOL:
      return absl::UnavailableError(text);
    case SQLITE_FULL:
    case SQLITE_NOMEM:
      return absl::ResourceExhaustedError(text);
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
      return absl::DataLossError(text);
    case SQLITE_IOERR:
      return absl::InternalError(text);
    default:
      return absl::FailedPreconditionError(text);
  }
}

}  // namespace synod
