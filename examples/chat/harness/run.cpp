#include "chat/harness/run.hpp"

#include <algorithm>
#include <csignal>
#include <functional>
#include <iostream>

#include <absl/strings/str_cat.h>
#include <asio/executor_work_guard.hpp>

#include "chat/harness/clients.hpp"
#include "chat/harness/failure.hpp"
#include "chat/harness/json.hpp"

namespace chat {
namespace {

using namespace std::chrono_literals;

volatile std::sig_atomic_t is_interrupted = 0;

// The first one, for lists that differ.
std::string difference(const Messages& list, const Messages& expected) {
  const auto [found, wanted] = std::ranges::mismatch(list, expected);
  return absl::StrCat("slot ", found - list.begin() + 1, " holds ",
                      found == list.end() ? "nothing" : excerpt(*found), ", not ",
                      wanted == expected.end() ? "nothing" : excerpt(*wanted));
}

void check_expectation(const Step& step, const Messages& list) {
  const std::string has = absl::StrCat("server ", *step.id, " has ");
  const std::size_t count = step.count.value_or(step.equals ? step.equals->size() : list.size());
  if (list.size() != count) throw Failure(absl::StrCat(has, list.size(), " messages, not ", count));
  if (step.equals && list != *step.equals) {
    throw Failure(has + "a different list than expected: " + difference(list, *step.equals));
  }
  for (const std::string& message : step.contains) {
    if (!std::ranges::contains(list, message))
      throw Failure(has + "no message " + excerpt(message));
  }
}

class Run {
 public:
  Run(const Scenario& scenario, const RunOptions& options, History& history)
      : options_(options),
        history_(history),
        servers_(io_, options.servers, scenario),
        clients_(io_, history, options.timeout, options.servers.verbosity > 0) {}

  void perform(const Step& step) {
    timeout_ =
        step.duration.value_or(std::chrono::ceil<std::chrono::milliseconds>(options_.timeout));
    const Record kind{.type = step.type};
    kind.is_put() ? put(step) : kind.is_get() ? get(step) : control(step);
    io_.poll();  // A put leaves now, and races with the next step.
    check();
  }

  // Every put that can be acknowledged must be, and each server must have them all.
  void finish() {
    timeout_ = options_.timeout;
    for (const ServerId id : servers_.with_majority()) drain(id);
    if (!clients_.refusal().empty()) throw Failure(clients_.refusal());
    probe();
    check();
  }

 private:
  void control(const Step& step) {
    const std::size_t index = add({.type = step.type, .id = step.id});
    act(step);
    history_[index].end = clients_.now();
    history_[index].result = Result::kDone;
  }

  void act(const Step& step) {
    using enum StepType;
    // clang-format off
    switch (step.type) {
      case kStart:      return start(step);
      case kRestart:    return servers_.restart(*step.id);
      case kCrash:      return servers_.crash(*step.id);
      case kWipe:       return servers_.wipe(*step.id);
      case kPause:      return servers_.set_paused(*step.id, true);
      case kResume:     return servers_.set_paused(*step.id, false);
      case kPartition:  return servers_.partition(step.groups);
      case kHeal:       return servers_.heal();
      case kConnect:    return connect(*step.id);
      case kDisconnect: return disconnect(*step.id);
      default:          return sleep(*step.duration);
    }
    // clang-format on
  }

  // A new cluster needs all its servers once. So no crash may come before that, however short the
  // scenario's sleeps are.
  void start(const Step& step) {
    servers_.start(step);
    if (servers_.is_complete() && !std::exchange(is_founded_, true)) probe();
  }

  void connect(ServerId id) {
    const Address address = servers_.address(id);
    clients_.connect(id, address);
    if (wait_until([&] { return is_listening(address, timeout_); }, timeout_)) return;
    throw Failure(absl::StrCat("server ", id, " did not accept a connection", within()));
  }

  void disconnect(ServerId id) {
    if (servers_.has_majority(id)) drain(id);
    clients_.disconnect(id);
  }

  void sleep(std::chrono::milliseconds duration) {
    wait_until([] { return false; },
               std::chrono::ceil<synod::Duration>(duration * options_.sleep_scale));
  }

  void put(const Step& step) {
    for (std::uint64_t number = 1; number <= step.times.value_or(1); ++number) {
      const std::string message = step.times ? absl::StrCat(step.message, number) : step.message;
      clients_.put(add({.type = step.type, .id = step.id, .message = message}));
    }
    if (step.type == StepType::kPutWait) drain(*step.id);
  }

  // A get follows the earlier puts of its connection.
  void get(const Step& step) {
    const ServerId id = *step.id;
    const std::size_t index = add({.type = step.type, .id = id});
    if (servers_.has_majority(id)) drain(id);
    clients_.get(index, servers_.address(id), timeout_);
    wait_for_gets();
    const Record& record = history_[index];
    if (record.result == Result::kDone) {
      std::cout << "Client " << id << " received message log " << list_text(record.messages)
                << std::endl;
      return check_expectation(step, record.messages);
    }
    if (servers_.has_majority(id) || step.type == StepType::kExpect) throw no_answer(id);
    std::cout << "Client " << id << " received no answer: its server has no majority" << std::endl;
  }

  void probe() {
    const std::size_t first = history_.size();
    for (const ServerId id : servers_.with_majority()) {
      const std::size_t index = add({.type = StepType::kGet, .id = id, .is_probe = true});
      clients_.get(index, servers_.address(id), timeout_);
    }
    wait_for_gets();
    for (std::size_t index = first; index < history_.size(); ++index) {
      if (history_[index].result != Result::kDone) throw no_answer(*history_[index].id);
    }
  }

  // Each put gets the whole time-out.
  void drain(ServerId id) {
    while (const std::size_t waiting = clients_.puts_waiting(id)) {
      if (wait_until([&] { return clients_.puts_waiting(id) < waiting; }, timeout_)) continue;
      if (!servers_.has_majority(id)) return;
      throw Failure(absl::StrCat("server ", id, " did not acknowledge a put", within()));
    }
  }

  // A get ends by its own time-out.
  void wait_for_gets() {
    wait_until([this] { return !clients_.is_getting(); }, std::chrono::days(2));
  }

  bool wait_until(const std::function<bool()>& condition, synod::Duration patience) {
    const std::chrono::nanoseconds end = clients_.now() + patience;
    for (; !condition(); check()) {
      if (clients_.now() >= end) return false;
      io_.run_one_for(std::min<std::chrono::nanoseconds>(5ms, end - clients_.now()));
    }
    return true;
  }

  void check() {
    if (is_interrupted != 0) throw Obstacle("interrupted");
    servers_.check();
  }

  std::size_t add(Record record) {
    record.start = record.end = clients_.now();
    history_.push_back(std::move(record));
    return history_.size() - 1;
  }

  std::string within() const { return absl::StrCat(" within ", timeout_ / 1ms, " ms"); }
  Failure no_answer(ServerId id) {
    return Failure(absl::StrCat("server ", id, " did not answer a get", within(), " (",
                                clients_.error(id), ")"));
  }

  const RunOptions& options_;
  History& history_;
  asio::io_context io_{1};
  asio::executor_work_guard<asio::io_context::executor_type> work_{io_.get_executor()};
  Servers servers_;
  Clients clients_;
  synod::Duration timeout_ = {};  // Of the present step.
  bool is_founded_ = false;
};

}  // namespace

std::string play(const Scenario& scenario, const RunOptions& options, History& history) {
  for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) {
    std::signal(number, [](int) { is_interrupted = 1; });
  }
  Run run(scenario, options, history);
  for (std::size_t at = 0; at <= scenario.size(); ++at) {
    const bool is_end = at == scenario.size();
    try {
      is_end ? run.finish() : run.perform(scenario[at]);
    } catch (const Failure& failure) {
      const std::string place =
          is_end ? "at the end"
                 : absl::StrCat("step ", at + 1, " (", type_name(scenario[at].type), ")");
      if (!options.has_no_verdict) return place + ": " + failure.what();
      std::cerr << place + ": " + failure.what() + "\n";
    }
  }
  return {};
}

}  // namespace chat
