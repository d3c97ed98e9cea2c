#include "optional_decorations.hpp"

#ifdef SYNOD_HAS_MASTER_LEASES
#include <synod/decorations/master_leases.hpp>
#endif
#ifdef SYNOD_HAS_VERIFICATION
#include <synod/decorations/verification.hpp>
#endif

namespace calculator {

#ifdef SYNOD_HAS_MASTER_LEASES
void set_lease(synod::DecorationList& decorations, synod::Duration duration) {
  synod::set_options<synod::MasterLeases>(decorations, {.duration = duration});
}
#else
void set_lease(synod::DecorationList&, synod::Duration) {}
#endif

#ifdef SYNOD_HAS_VERIFICATION
synod::Verification* verification_in(const synod::DecorationList& decorations) {
  for (const auto& each : decorations) {
    if (auto* const found = dynamic_cast<synod::Verification*>(each.get())) return found;
  }
  return nullptr;
}

void verify_now(synod::Verification& verification) { verification.verify_now(); }

std::optional<std::string> verdict_line(const synod::Verification& verification,
                                        synod::RoundNum after) {
  using Verdict = synod::Verification::Verdict;
  const std::optional<synod::Verification::Result>& result = verification.last_result();
  if (!result.has_value() || result->round <= after) return std::nullopt;
  const std::string verdict =
      result->verdict == Verdict::kAgreed ? "ok verified"
      : result->verdict == Verdict::kOdd  ? "failed this node's state differs from the majority's:"
      : result->differing.empty() ? "failed too few nodes answered; all need --with verification:"
                                  : "failed the states differ; see the logs:";
  return verdict + " marker=" + to_string(result->round) +
         " agreed=" + std::to_string(result->agreed) +
         " acceptors=" + std::to_string(result->acceptors) +
         (result->differing.empty() ? ""
                                    : " differing=" + std::to_string(result->differing.size()));
}
#else
synod::Verification* verification_in(const synod::DecorationList&) { return nullptr; }
void verify_now(synod::Verification&) {}
std::optional<std::string> verdict_line(const synod::Verification&, synod::RoundNum) { return {}; }
#endif

}  // namespace calculator
