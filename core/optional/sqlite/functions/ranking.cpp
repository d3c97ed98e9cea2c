// Okapi BM25, as the manual of FTS5 defines it. SQLite's own takes its logarithm from the C
// library, and a compiler may fuse its operations, so the last bit depends on the processor.
#include <sqlite3.h>

#include <cmath>
#include <memory>
#include <new>
#include <span>
#include <vector>

#include <synod/quad_math.hpp>

#include "sqlite/functions/functions.hpp"

namespace synod::detail {
namespace {

// The formula's k1 and b, and the least weight of a phrase that most rows have.
constexpr double kRankSaturation = 1.2;
constexpr double kRankLengthShare = 0.75;
constexpr double kPhraseWeightMin = 1e-6;

// One of FTS5's calls has failed.
struct RankFailure {
  int code;
};

void require_rank_call(int code) {
  if (code != SQLITE_OK) throw RankFailure{code};
}

double natural_log(double number) { return std::log(number); }
Quad natural_log(Quad number) { return quad_log(number); }

// Ranks the rows of one search. With `double`, the results are those of SQLite's own function.
template <class Real>
class Bm25 {
 public:
  // The search owns it.
  static Bm25& of_search(const Fts5ExtensionApi& api, Fts5Context* search) {
    if (void* const known = api.xGetAuxdata(search, 0)) return *static_cast<Bm25*>(known);
    auto* const made = new Bm25(api, search);
    require_rank_call(
        api.xSetAuxdata(search, made, [](void* own) { delete static_cast<Bm25*>(own); }));
    return *made;
  }

  // Of the current row. Columns beyond `weights` have the weight 1.
  double rank(const Fts5ExtensionApi& api, Fts5Context* search, std::span<sqlite3_value*> weights) {
    frequencies_.assign(phrase_weights_.size(), 0);
    int matches = 0;
    require_rank_call(api.xInstCount(search, &matches));
    for (int match = 0; match < matches; ++match) {
      int phrase = 0;
      int column = 0;
      int offset = 0;
      require_rank_call(api.xInst(search, match, &phrase, &column, &offset));
      frequencies_[phrase] +=
          column < std::ssize(weights) ? sqlite3_value_double(weights[column]) : 1.0;
    }
    int length = 0;
    require_rank_call(api.xColumnSize(search, -1, &length));
    const Real k = kRankSaturation;
    const Real b = kRankLengthShare;
    Real sum = 0;
    for (std::size_t phrase = 0; phrase < frequencies_.size(); ++phrase) {
      const Real frequency = frequencies_[phrase];
      sum += phrase_weights_[phrase] *
             (frequency * (k + 1) / (frequency + k * (1 - b + b * length / mean_length_)));
    }
    return -static_cast<double>(sum);
  }

 private:
  Bm25(const Fts5ExtensionApi& api, Fts5Context* search) {
    sqlite3_int64 rows = 0;
    sqlite3_int64 tokens = 0;
    require_rank_call(api.xRowCount(search, &rows));
    require_rank_call(api.xColumnTotalSize(search, -1, &tokens));
    mean_length_ = Real(tokens) / Real(rows);
    const auto count = [](const Fts5ExtensionApi* /*api*/, Fts5Context* /*row*/, void* hits) {
      ++*static_cast<sqlite3_int64*>(hits);
      return SQLITE_OK;
    };
    for (int phrase = 0; phrase < api.xPhraseCount(search); ++phrase) {
      sqlite3_int64 hits = 0;
      require_rank_call(api.xQueryPhrase(search, phrase, &hits, count));
      const Real weight = natural_log((Real(rows - hits) + 0.5) / (Real(hits) + 0.5));
      phrase_weights_.push_back(weight <= 0 ? kPhraseWeightMin : weight);
    }
  }

  Real mean_length_ = 0;
  std::vector<Real> phrase_weights_;
  std::vector<double> frequencies_;
};

void call_bm25(const Fts5ExtensionApi* api, Fts5Context* search, sqlite3_context* context,
               int count, sqlite3_value** arguments) {
  const std::span weights(arguments, std::size_t(count));
  const auto* const writer = static_cast<const SqlEntryPointer*>(api->xUserData(search));
  try {
    const double rank = has_newest_rules(writer)
                            ? Bm25<Quad>::of_search(*api, search).rank(*api, search, weights)
                            : Bm25<double>::of_search(*api, search).rank(*api, search, weights);
    sqlite3_result_double(context, rank);
  } catch (const RankFailure& failure) {
    sqlite3_result_error_code(context, failure.code);
  } catch (const std::bad_alloc&) {
    sqlite3_result_error_nomem(context);
  }
}

}  // namespace

int replace_ranking_function(sqlite3* handle, const SqlEntryPointer* writer) {
  if (sqlite3_compileoption_used("ENABLE_FTS5") == 0) return SQLITE_OK;
  sqlite3_stmt* prepared = nullptr;
  int code = sqlite3_prepare_v2(handle, "SELECT fts5(?)", -1, &prepared, nullptr);
  if (code != SQLITE_OK) return code;
  fts5_api* api = nullptr;
  sqlite3_bind_pointer(prepared, 1, static_cast<void*>(&api), "fts5_api_ptr", nullptr);
  sqlite3_step(prepared);
  code = sqlite3_finalize(prepared);
  if (api == nullptr) return code;
  return api->xCreateFunction(api, "bm25", const_cast<SqlEntryPointer*>(writer), call_bm25,
                              nullptr);
}

}  // namespace synod::detail
