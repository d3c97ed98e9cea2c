// One synod::Client that keeps many appends open at the calculator. gray.py runs it.
//
//   synod-bench-pipeline HOST:PORT
//
// It prints the appends a second, from the sixth to the tenth second.
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>

#include <asio/io_context.hpp>

#include <synod/client.hpp>

#include "calculator.hpp"

namespace synod::bench {
namespace {

class Pipeline {
 public:
  // More than the windows of gray.py have rounds.
  static constexpr int kOpenAppends = 32'768;

  Pipeline(asio::io_context& io, const std::string& node)
      : client_(
            io,
            {.nodes = {node}, .cluster = "synod-calculator", .timeout = std::chrono::minutes(1)}) {
    for (int count = 0; count < kOpenAppends; ++count) append();
  }

  [[nodiscard]] std::uint64_t completed() const { return completed_; }
  [[nodiscard]] const absl::Status& failure() const { return failure_; }

 private:
  void append() {
    client_.async_append(calculator::Operation(calculator::OperationKind::kAdd, 1),
                         [this](const absl::StatusOr<calculator::Result>& result) {
                           failure_.Update(result.status());
                           if (!result.ok()) return;
                           ++completed_;
                           append();
                         });
  }

  Client<calculator::Calculator> client_;
  std::uint64_t completed_ = 0;
  absl::Status failure_;
};

int run_pipeline(const std::string& node) {
  constexpr std::chrono::seconds kPhase(5);
  asio::io_context io(1);
  Pipeline pipeline(io, node);
  io.run_for(kPhase);
  const std::uint64_t before = pipeline.completed();
  io.run_for(kPhase);
  if (!pipeline.failure().ok()) {
    std::fprintf(stderr, "an append has failed: %s\n", pipeline.failure().ToString().c_str());
    return 1;
  }
  std::printf("%.0f\n", static_cast<double>(pipeline.completed() - before) / kPhase.count());
  return 0;
}

}  // namespace
}  // namespace synod::bench

int main(int count, char** words) {
  if (count == 2) return synod::bench::run_pipeline(words[1]);
  std::fprintf(stderr, "usage: synod-bench-pipeline HOST:PORT\n");
  return 2;
}
