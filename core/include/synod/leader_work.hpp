// File: leader_work.hpp
//
// Runs a coroutine at the node that leads, for work such as sending an outbox.
//
//   asio::awaitable<absl::Status> send_outbox(synod::Node<Shop>& node, synod::LeaderTerm term);
//
//   synod::work_at_leader(node, send_outbox);  // Before the start.
//
// For a moment, an old leader's work may run beside that of a new one. So give the term's token to
// whatever the work changes.
#pragma once

#include <exception>
#include <functional>
#include <memory>
#include <type_traits>
#include <utility>

#include <absl/status/status.h>
#include <asio/awaitable.hpp>
#include <asio/bind_cancellation_slot.hpp>
#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>

#include <synod/detail/service/node_handles.hpp>
#include <synod/leader_term.hpp>
#include <synod/node.hpp>

namespace synod {

// The type of the coroutine that a work returns.
template <class Work, class S>
using LeaderWorkResult = std::invoke_result_t<Work&, Node<S>&, const LeaderTerm&>;
// A function that work_at_leader() accepts.
template <class Work, class S>
concept LeaderWorkFor = std::is_same_v<LeaderWorkResult<Work, S>, asio::awaitable<void>> ||
                        std::is_same_v<LeaderWorkResult<Work, S>, asio::awaitable<absl::Status>>;

// Runs `work(node, term)` in each term of this node. The coroutine starts when the node leads, and
// has applied all entries of earlier leaders. It runs on the node's strand, so it must not block.
//
// The node cancels it when the term ends: the awaited operation ends early, and the next co_await
// throws. Its result is then ignored. Two runs of one work never overlap at one node, so a run that
// does not end keeps the next from starting; the node warns after WatchOptions::stall_after.
//
// If the work returns nothing or Ok, it is done until the next term. If it throws or returns an
// error, the node warns, and runs it again in the same term. The pause before that doubles from a
// quarter of a second to half a minute. NodeStatus::work_failure shows the error. After three
// failures in a row that span five seconds, the node hands the lead to the next member. It then
// does not do so again for a minute, and that pause doubles up to 16 minutes.
//
// Call this before the start, once for each work: in ServeHooks::before_start, or for a group in
// the function that makes its node. The node keeps `work`, so a lambda may use its captures. The
// Node that a run gets is valid until that run ends, even if the program moves or destroys its own.
// async_shut_down() and async_wait_stopped() wait for the work.
//
// A node with such work does not rest (Tuning::rests), because nothing would replace a dead leader
// of an idle cluster.
template <class S, LeaderWorkFor<S> Work>
void work_at_leader(Node<S>& node, Work work) {
  auto launch = [own = std::move(work), make_handle = NodeHandles::maker_for(node)](
                    leader_work_detail::WorkLaunch run) mutable {
    std::unique_ptr<Node<S>> handle = make_handle();
    Node<S>* const typed = handle.get();
    const auto begin = [&own, typed, term = run.term] { return std::invoke(own, *typed, term); };
    auto end = [handle = std::move(handle), done = std::move(run.done)](
                   const std::exception_ptr& thrown, auto... result) {
      done(thrown, absl::Status(std::move(result)...));
    };
    asio::co_spawn(typed->get_executor(), begin,
                   asio::bind_cancellation_slot(run.slot, std::move(end)));
  };
  leader_work_detail::add(*node.core(), std::move(launch));
}

}  // namespace synod
