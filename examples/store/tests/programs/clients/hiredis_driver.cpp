// File: hiredis_driver.cpp
//
// Drives hiredis, which neither reconnects nor resends by itself. drivers.py has the usage.
#include <hiredis/hiredis.h>

#include <cstdlib>
#include <iostream>
#include <memory>
#include <string>

namespace {

std::string text_of(const redisReply& reply) {
  if (reply.type == REDIS_REPLY_NIL) return "NULL";
  if (reply.type == REDIS_REPLY_INTEGER) return std::to_string(reply.integer);
  if (reply.type == REDIS_REPLY_ERROR) return std::string("ERROR,") + reply.str;
  if (reply.type != REDIS_REPLY_ARRAY) return {reply.str, reply.len};
  std::string text;
  for (std::size_t i = 0; i < reply.elements; ++i) {
    if (i > 0) text += ',';
    text += text_of(*reply.element[i]);
  }
  return text;
}

// A connection that ends the program when it fails.
class Client {
 public:
  explicit Client(const char* port)
      : context_(redisConnect("127.0.0.1", std::stoi(port)), redisFree) {
    if (context_->err != 0) fail();
  }

  // The command leaves with the next flush() or receive().
  void queue(const std::string& command) {
    if (redisAppendCommand(context_.get(), command.c_str()) != REDIS_OK) fail();
  }

  void flush() {
    for (int done = 0; done == 0;) {
      if (redisBufferWrite(context_.get(), &done) != REDIS_OK) fail();
    }
  }

  std::string receive() {
    void* reply = nullptr;
    if (redisGetReply(context_.get(), &reply) != REDIS_OK) fail();
    std::string text = text_of(*static_cast<redisReply*>(reply));
    freeReplyObject(reply);
    return text;
  }

  std::string operator()(const std::string& command) {
    queue(command);
    return receive();
  }

 private:
  [[noreturn]] void fail() const {
    const bool lost = context_->err == REDIS_ERR_IO || context_->err == REDIS_ERR_EOF;
    std::cout << (lost ? "LOST " : "ERROR,") << context_->errstr << std::endl;
    std::_Exit(1);
  }

  std::unique_ptr<redisContext, decltype(&redisFree)> context_;
};

void expect(const std::string& reply, const std::string& expected) {
  if (reply == expected) return;
  std::cerr << "expected " << expected << ", got " << reply << '\n';
  std::_Exit(1);
}

void expect_part(const std::string& reply, const std::string& part) {
  if (!reply.contains(part)) expect(reply, part);
}

void tour(Client client, Client other) {
  for (int i = 1; i <= 100; ++i) client.queue("INCR count");
  for (int i = 1; i <= 100; ++i) expect(client.receive(), std::to_string(i));
  expect_part(client("LPOP count"), "ERROR,WRONGTYPE");

  for (const char* command : {"MULTI", "INCR count", "GET missing", "EXEC"}) other.queue(command);
  for (const char* reply : {"OK", "QUEUED", "QUEUED", "101,NULL"}) expect(other.receive(), reply);

  other.queue("BLPOP jobs 0");
  other.flush();
  expect(client("RPUSH jobs first"), "1");
  expect(other.receive(), "jobs,first");

  expect(other("SUBSCRIBE news"), "subscribe,news,1");
  client("PUBLISH news hello");
  expect(other.receive(), "message,news,hello");

  std::string cursor = "0", pages;
  do {
    const std::string page = client("SCAN " + cursor);
    cursor = std::to_string(std::stoull(page));
    pages += page;
  } while (cursor != "0");
  expect_part(pages, ",count");

  expect_part(client("INFO"), "role:master\r\n");
  expect(client("CLIENT SETNAME tour"), "OK");
  expect_part(client("CLIENT LIST"), " name=tour ");
  expect_part(client("COMMAND INFO get"), "get,2,");
}

void relay(Client client) {
  for (std::string line; std::getline(std::cin, line);) std::cout << client(line) << std::endl;
}

}  // namespace

int main(int count, char** arguments) {
  if (count == 2) {
    relay(Client(arguments[1]));
  } else if (count == 3) {
    tour(Client(arguments[1]), Client(arguments[2]));
  } else {
    return 2;
  }
}
