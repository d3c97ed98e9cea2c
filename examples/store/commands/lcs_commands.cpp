// The longest common subsequence of two strings.
#include "store/commands/shared.hpp"

namespace store {
namespace {

struct CommonRun {
  std::size_t in_a, in_b, size;
};

// The last run comes first.
std::vector<CommonRun> common_runs(Text a, Text b, Work& work) {
  const std::size_t width = b.size() + 1, cells = (a.size() + 1) * width;
  require(cells <= kStringBytesMax,
          "ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
  work.spend(3 * cells);
  std::vector<std::uint16_t> table(cells);
  const auto length = [&](std::size_t i, std::size_t j) -> auto& { return table[i * width + j]; };
  for (std::size_t i = 0; i < a.size(); ++i) {
    for (std::size_t j = 0; j < b.size(); ++j) {
      const int best =
          a[i] == b[j] ? length(i, j) + 1 : std::max(length(i, j + 1), length(i + 1, j));
      length(i + 1, j + 1) = static_cast<std::uint16_t>(best);
    }
  }
  std::vector<CommonRun> runs;
  for (std::size_t i = a.size(), j = b.size(); i > 0 && j > 0;) {
    if (a[i - 1] != b[j - 1]) {
      length(i - 1, j) > length(i, j - 1) ? --i : --j;
      continue;
    }
    if (runs.empty() || runs.back().in_a != i || runs.back().in_b != j) runs.push_back({});
    runs.back() = {--i, --j, runs.back().size + 1};
  }
  return runs;
}

Text take_lcs_operand(Call& call) {
  const Record* record = call.database.find(call.next());
  if (record == nullptr) return "";
  require(record->type() == Type::kString, "ERR The specified keys must contain string values");
  return record->bytes();
}

void reply_runs(Reply& reply, const std::vector<CommonRun>& runs, bool with_sizes) {
  reply.array(runs.size());
  for (const CommonRun& run : runs) {
    reply.array(with_sizes ? 3 : 2);
    for (const std::size_t first : {run.in_a, run.in_b}) {
      reply.array(2);
      reply.integer(first);
      reply.integer(first + run.size - 1);
    }
    if (with_sizes) reply.integer(run.size);
  }
}

void lcs(Call& call) {
  const Text a = take_lcs_operand(call), b = take_lcs_operand(call);
  bool indexes = false, only_length = false, with_sizes = false;
  std::int64_t size_min = 0;
  while (call.left() > 0) {
    if (call.flag("idx", indexes) || call.flag("len", only_length)) continue;
    if (call.flag("withmatchlen", with_sizes)) continue;
    call.expect("minmatchlen");
    size_min = call.integer();
  }
  require(!(indexes && only_length),
          "ERR If you want both the length and indexes, please just use IDX.");
  std::vector<CommonRun> runs = common_runs(a, b, call.database.work());
  std::string common;
  for (const CommonRun& run : runs) common.insert(0, a.substr(run.in_a, run.size));
  if (!indexes) return only_length ? call.reply.integer(common.size()) : call.reply.string(common);
  std::erase_if(runs, [&](const CommonRun& run) { return std::cmp_less(run.size, size_min); });
  call.reply.map(2);
  call.reply.string("matches");
  reply_runs(call.reply, runs, with_sizes);
  call.reply.string("len");
  call.reply.integer(common.size());
}

}  // namespace

Commands lcs_commands() { return {{"lcs", -3, kReads, lcs, kTwoKeys}}; }

}  // namespace store
