// An object that stores its callers' handlers. A handler may be a coroutine that owns the object.
// When the io_context ends, Asio destroys only the handlers that Asio holds, so the object must
// destroy its own to break the cycle.
#pragma once

#include <asio/any_io_executor.hpp>

namespace synod {

class ContextMember {
 public:
  explicit ContextMember(const asio::any_io_executor& executor);
  virtual ~ContextMember();
  ContextMember(const ContextMember&) = delete;
  ContextMember& operator=(const ContextMember&) = delete;

  // Destroys the handlers without calling them. No thread runs the context any more.
  virtual void drop() = 0;

 private:
  class Members;
  Members& members_;
};

}  // namespace synod
