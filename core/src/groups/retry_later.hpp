// The pause before the host repeats a request that has failed.
#pragma once

#include <chrono>
#include <memory>
#include <utility>

#include <asio/any_io_executor.hpp>
#include <asio/steady_timer.hpp>

namespace synod::groups {

// Calls `method` on `strand` after a short pause, unless the object is gone by then.
template <class Object>
void retry_later(const asio::any_io_executor& strand, std::weak_ptr<Object> object,
                 void (Object::*method)()) {
  const auto timer = std::make_shared<asio::steady_timer>(strand, std::chrono::milliseconds(50));
  timer->async_wait([timer, object = std::move(object), method](const asio::error_code&) {
    if (const auto alive = object.lock()) ((*alive).*method)();
  });
}

}  // namespace synod::groups
