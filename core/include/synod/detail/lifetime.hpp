// File: lifetime.hpp
//
// Keeps a late callback away from an object that has ended. Not for applications.
#pragma once

#include <memory>
#include <utility>

namespace synod {

// A member of the object that the callbacks use. Nothing here keeps that object alive, so the
// callbacks must run on the strand on which it ends. Other threads may copy and drop them, and
// make them unless end() may run meanwhile. Only the constructor allocates.
class Lifetime {
 public:
  // For code that must ask again, because something that it called may have ended the owner.
  class Watch {
   public:
    [[nodiscard]] bool has_ended() const { return token_.expired(); }

   private:
    friend class Lifetime;
    explicit Watch(const std::shared_ptr<bool>& token) : token_(token) {}

    std::weak_ptr<bool> token_;
  };

  Lifetime() = default;
  // The callbacks hold the owner's address, so it cannot move either.
  Lifetime(const Lifetime&) = delete;
  Lifetime& operator=(const Lifetime&) = delete;

  // Does early what the destructor does. It also stops the callbacks that are guarded later.
  void end() { token_.reset(); }

  [[nodiscard]] Watch watch() const { return Watch(token_); }

  // Returns a callback that calls `callback`, or does nothing once this has ended.
  template <class Callback>
  [[nodiscard]] auto guard(Callback callback) const {
    return [owner = watch(), call = std::move(callback)](auto&&... arguments) mutable -> void {
      if (!owner.has_ended()) call(std::forward<decltype(arguments)>(arguments)...);
    };
  }

 private:
  std::shared_ptr<bool> token_ = std::make_shared<bool>();
};

}  // namespace synod
