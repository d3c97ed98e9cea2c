// Turns one client's requests into jobs, and their answers into replies.
//
// Synod does not order appends that run at the same time. So a conversation has one job at a time,
// and puts all requests that have arrived into it. They stay in the input until they have replies.
#pragma once

#include <memory>

#include "store/server/server.hpp"

namespace store {

struct Handler;

class Conversation : public std::enable_shared_from_this<Conversation> {
 public:
  // The link must live until close().
  Conversation(Server& server, Link& link, std::string address);

  // --- For the link ---
  [[nodiscard]] Client& client() { return client_; }
  [[nodiscard]] bool wants_input() const;
  [[nodiscard]] bool can_advance() const;
  void receive(Text bytes);
  // The client has sent all. It still gets its replies, unless it would have to wait for a key
  // or for a leader.
  void on_input_ended() { has_input_ended_ = true; }
  void on_alarm() {
    is_overdue_ = client_.ticket != 0;
    is_deferred_ = false;
  }
  // Runs the requests that can run now. Afterwards, send the output and count the memory.
  void advance();
  void close();

  // --- For the commands that the node answers ---
  // The answer to this job is the command's reply.
  void start(Draft draft);
  // Pauses the conversation. To resume it, call the result with a function that writes the reply.
  using Resume = std::function<void(const std::function<void(Reply)>&)>;
  [[nodiscard]] Resume suspend();

 private:
  static constexpr std::size_t kPipelineBytes = 128u << 10;  // Of one job, plus one request.

  [[nodiscard]] bool has_sent_all() const { return has_input_ended_ || server_.is_stopping; }
  void run_requests();
  [[nodiscard]] bool step();
  [[nodiscard]] bool skip_long_request();
  [[nodiscard]] std::size_t parse(Text input);
  [[nodiscard]] bool start_pipeline(std::size_t size);
  void run_alone(Text request);
  void run_here(const Handler& handler, Words words, bool is_alone);

  // These are in jobs/conversation_jobs.cpp.
  void send_job();
  void end_before_pop(Answer& answer);
  void on_done(absl::StatusOr<Answer> answer);
  void on_answer(Answer answer);
  void on_failure(Text error);
  void write_replies(const Answer& answer);
  void count_commands(const Answer& answer);
  void go_on_waiting(std::size_t size);
  void begin_wait(Wait wait);
  void end_wait(bool has_reply);

  Server& server_;
  Client client_;
  RequestParser parser_;
  bool has_input_ended_ = false;
  bool has_given_up_ = false;  // Most likely: its input has ended, and a job was stranded.
  std::size_t login_requests_ = 0;

  bool is_busy_ = false;
  Draft draft_;                                    // The job under way.
  std::chrono::steady_clock::time_point started_;  // Of that job.
  bool is_deferred_ = false;  // The first request of the input is sent again at the alarm.
  // Shrinks while jobs stop early, because their other requests enter the log again.
  std::size_t pipeline_bytes_ = kPipelineBytes;
  Stop last_stop_ = Stop::kDone;  // It decides the route of the next job.

  // While the first request of the input waits for a key:
  bool is_woken_ = false;
  bool is_dismissed_ = false;  // The state has dropped it from its queues.
  bool is_overdue_ = false;
};

}  // namespace store
