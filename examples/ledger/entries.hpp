// What the ledger's clients and nodes exchange.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include <cereal/types/string.hpp>
#include <cereal/types/variant.hpp>
#include <cereal/types/vector.hpp>
#include <synod/sql.hpp>

namespace ledger {

// Opens an account. This is the only way in which money enters the ledger.
struct Open {
  std::string account;
  std::int64_t amount = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(account), CEREAL_NVP(amount));
  }
};

// Synod recognises the retries of one synod::Client. The id, which the caller chooses, also lets
// the ledger recognise those of a client that has restarted.
struct Transfer {
  std::string id;
  std::string payer;
  std::string payee;
  std::int64_t amount = 0;

  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(id), CEREAL_NVP(payer), CEREAL_NVP(payee), CEREAL_NVP(amount));
  }
};

using Change = std::variant<Open, Transfer>;

// "ok", or the reason for a refusal, such as "insufficient-funds".
using Verdict = std::string;

// One statement of SQL that only reads.
struct Select {
  std::string sql;
  std::vector<synod::SqlValue> parameters = {};

  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(sql), CEREAL_NVP(parameters));
  }
};

struct Selected {
  std::vector<std::string> columns = {};
  std::vector<std::vector<synod::SqlValue>> rows = {};
  std::string error = {};  // Not empty: the statement failed.

  template <class Archive>
  void serialize(Archive& archive) {
    archive(CEREAL_NVP(columns), CEREAL_NVP(rows), CEREAL_NVP(error));
  }
};

}  // namespace ledger
