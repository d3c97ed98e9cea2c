// File: node.hpp
//
// A node of a cluster: keeps the application's state consistent with its copies on other machines.
//
//   asio::io_context io;
//   synod::NodeOptions options{.id = synod::NodeId(1), .cluster = "calc", .members = members};
//   synod::Node<Calculator> node(io, std::move(options), synod::tcp("127.0.0.1:7101"),
//                                synod::journal("data/1"));
//   node.decorate<synod::Delegation>();
//   absl::Status started = co_await node.async_start(asio::use_awaitable);
//   absl::StatusOr<Result> sum = co_await node.async_append(add(2.0), asio::use_awaitable);
//
// Every async_* call takes an Asio completion token (callback, future, coroutine). It completes
// once, on the executor of its handler, never inside the call, and counts as work of that executor
// until then. All calls may come from any thread, unless their comments say otherwise. A call that
// is cancelled through its handler's slot ends with the code kCancelled: docs/how-to/append.md.
// The node takes calls and callbacks in batches, so they may overtake posts to get_executor().
// Where an outcome, a result or a read is void, absl::Status takes the place of absl::StatusOr.
#pragma once

#include <concepts>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <asio/async_result.hpp>
#include <asio/execution_context.hpp>
#include <asio/io_context.hpp>

#include <synod/detail/bound_handler.hpp>
#include <synod/detail/cancellable.hpp>
#include <synod/detail/disk_state.hpp>
#include <synod/detail/initiation.hpp>
#include <synod/detail/node_core.hpp>
#include <synod/detail/service/typed_query.hpp>
#include <synod/detail/state_adapter.hpp>
#include <synod/detail/typed_append.hpp>
#include <synod/detail/typed_appends.hpp>
#include <synod/state.hpp>
#include <synod/state_arguments.hpp>
#include <synod/state_source.hpp>

namespace synod {

// A decoration with a type T::Options.
template <class T>
concept HasOptions = requires { typename T::Options; };

// Where a node can run: an executor, or a context that has one.
template <class T>
concept ExecutorOrContext = std::convertible_to<T, asio::any_io_executor> ||
                            std::derived_from<std::remove_cvref_t<T>, asio::execution_context>;

class NodeHandles;

// The destructor never blocks: the node shuts down in the background, and pending calls fail with
// kShutDown (see append_error(status)). The execution context must outlive the node. Run it until
// it has no work left, so that the node can finish.
template <class S>
class Node {
  static_assert(check_state<S>());

 public:
  using Entry = EntryOf<S>;
  using Outcome = OutcomeOf<S>;

  // The node runs on a strand of its own on `executor`. Before the first entry the state is S().
  template <class Executor>
    requires std::convertible_to<Executor, asio::any_io_executor>
  Node(const Executor& executor, NodeOptions options, CommunicatorFactory communicator,
       StorageFactory storage)
      : Node(Made{}, in_memory(arguments()), executor, std::move(options), std::move(communicator),
             std::move(storage)) {}
  // The same, on the executor of an io_context, a thread_pool or another context.
  Node(asio::io_context& context, NodeOptions options, CommunicatorFactory communicator,
       StorageFactory storage)
      : Node(Made{}, in_memory(arguments()), executor_of(context), std::move(options),
             std::move(communicator), std::move(storage)) {}
  template <std::derived_from<asio::execution_context> Context>
  Node(Context& context, NodeOptions options, CommunicatorFactory communicator,
       StorageFactory storage)
      : Node(context.get_executor(), std::move(options), std::move(communicator),
             std::move(storage)) {}
  // The same for a state whose constructor takes arguments: pass synod::arguments(…).
  template <ExecutorOrContext Where, class... Values>
  Node(Where&& where, NodeOptions options, CommunicatorFactory communicator, StorageFactory storage,
       StateArguments<Values...> values)
      : Node(Made{}, in_memory(std::move(values)), executor_from(where), std::move(options),
             std::move(communicator), std::move(storage)) {}
  // The same for a state on disk (docs/how-to/databases.md). The node opens the database at its
  // start, and has closed it when async_shut_down() completes.
  template <ExecutorOrContext Where, std::derived_from<Database> D, class... Values>
  Node(Where&& where, NodeOptions options, CommunicatorFactory communicator, StorageFactory storage,
       std::unique_ptr<D> database, StateArguments<Values...> values = {})
      : Node(Made{},
             MadeState<S>::on_disk(std::move(values).template maker<S>(), std::move(database)),
             executor_from(where), std::move(options), std::move(communicator),
             std::move(storage)) {
    static_assert(std::derived_from<D, typename S::Database>,
                  "synod::State: this is not the state's Database");
  }

  Node(Node&&) noexcept = default;
  Node& operator=(Node&&) noexcept = default;

  // --- Before the start --------------------------------------------------------------------------
  // decorate() after the start aborts the program (SYNOD_CHECK).

  // Adds a decoration after the existing ones. The reference is valid as long as the node lives.
  // Pass it to later decorate() calls if they need it; otherwise use it only on get_executor().
  template <HasOptions T, class... Args>
  T& decorate(typename T::Options options = {}, Args&&... args) {
    return decorate(std::make_unique<T>(std::move(options), std::forward<Args>(args)...));
  }
  template <class T, class... Args>
    requires(!HasOptions<T>)
  T& decorate(Args&&... args) {
    return decorate(std::make_unique<T>(std::forward<Args>(args)...));
  }
  // The same for a decoration that is already made.
  template <std::derived_from<Decoration> T>
  T& decorate(std::unique_ptr<T> decoration) {
    T& reference = *decoration;
    core()->add(std::move(decoration));
    return reference;
  }
  // The node calls `observer(const AppliedEffect<S>&)` on its strand for every entry that the state
  // applies, also for those that it replays from the journal at its start. It must be quick. If it
  // throws, the exception leaves the io_context's run(), and the node calls it again with the next
  // entry. A state on disk shows its fields as they are after the whole transaction.
  template <class Observer>
  void on_applied(Observer observer) {
    owner_.core()->run([adapter = adapter_, call = guarded(std::move(observer))]() mutable {
      adapter->on_applied(std::move(call));
    });
  }
  // Keeps a setting in step with the state. The node calls `set(value)` on its strand with the
  // first result of `select(const S&)`, and whenever an entry or a snapshot changes that result.
  // `select` runs after every round, so it should return a number or a reference; never a pointer
  // or a view, because the node keeps a copy. If either throws, the exception leaves the
  // io_context's run(), and the node tries again in the next round. A state on disk shows its
  // fields as they are after the whole transaction.
  template <class Select, class Set>
  void follow_setting(Select select, Set set) {
    using Value = std::decay_t<std::invoke_result_t<Select&, const S&>>;
    auto watcher = [select, set, last = std::optional<Value>()](const S& state) mutable {
      decltype(auto) value = std::invoke(select, state);
      if (last.has_value() && *last == value) return;
      set(value);
      last = value;
    };
    owner_.core()->run([adapter = adapter_, call = guarded(watcher)] { adapter->watch(call); });
  }
  // The node calls `observer(const Event&)` on its strand for every event, after the decorations. A
  // node without an observer prints warnings, violations and the loss of its state to standard
  // error.
  void on_event(absl::AnyInvocable<void(const Event&)> observer) {
    core()->post(&NodeCore::on_event, std::move(observer));
  }

  // The state's Local. Prepare it before the start; afterwards use it only on get_executor().
  [[nodiscard]] auto& local()
    requires HasLocal<S>
  {
    return adapter_->local();
  }

  // --- Life --------------------------------------------------------------------------------------

  // Binds the port, locks the storage and loads it: void(absl::Status), with an error if one fails.
  template <class Token>
  auto async_start(Token&& token) {
    return begin<absl::Status>(std::forward<Token>(token), Fate::kUnknown,
                               [](const NodeCorePtr& core, auto done, const CancellationPtr&) {
                                 core->start(std::move(done));
                               });
  }
  // Hands the lead over, ends pending calls, finishes the current write and closes the port:
  // void(absl::Status), Ok when the node has stopped.
  template <class Token>
  auto async_shut_down(Token&& token) {
    return post<absl::Status>(std::forward<Token>(token), &NodeCore::shut_down);
  }
  // Completes when the node has stopped: void(absl::Status), Ok after a shutdown, otherwise the
  // error that stopped it.
  template <class Token>
  auto async_wait_stopped(Token&& token) {
    return begin<absl::Status>(
        std::forward<Token>(token), Fate::kDidNotHappen,
        [](const NodeCorePtr& core, auto done, const CancellationPtr& cancellation) {
          core->post(&NodeCore::wait_stopped_until, cancellation, std::move(done));
        });
  }

  // --- Appending and reading ---------------------------------------------------------------------

  // Appends an entry, void(absl::StatusOr<Outcome>), or a typed command, void(absl::StatusOr<its
  // Result>). If it fails, append_error(status)->fate is the entry's fate. Appends that run at the
  // same time may take effect in any order. If the order matters, set AppendOptions::stream.
  // A cancellation stops the retries, but cannot recall an entry that has left.
  template <class Request, class Token>
    requires Appendable<std::remove_cvref_t<Request>, S>
  auto async_append(Request&& request, AppendOptions options, Token&& token) {
    return append<Token>(std::forward<Request>(request), std::move(options), token);
  }
  template <class Request, class Token>
    requires ConvertsToEntry<Request, S>
  auto async_append(Request&& request, AppendOptions options, Token&& token) {
    const EntryOf<S> entry(std::forward<Request>(request));
    return async_append(entry, std::move(options), std::forward<Token>(token));
  }
  template <class Request, class Token>
    requires Appendable<std::remove_cvref_t<Request>, S> || ConvertsToEntry<Request, S>
  auto async_append(Request&& request, Token&& token) {
    return async_append(std::forward<Request>(request), AppendOptions(),
                        std::forward<Token>(token));
  }

  // Appends each entry or typed command of a range, and completes when all have ended:
  // void(std::vector<absl::StatusOr<Outcome or Result>>), in the range's order. Each is an append
  // of its own, so some may fail while others take effect: docs/how-to/append.md. With
  // AppendOptions::session, their numbers count up from the given one. The call encodes the range
  // before it returns.
  template <AllAppendable<S> Requests, class Token>
  auto async_append_all(Requests&& requests, AppendOptions options, Token&& token) {
    using Results = AppendResults<Requests, S>;
    const auto start = [](auto handler, const NodeCorePtr& core, StateAdapter<S>* adapter,
                          std::vector<EncodedEntry> encoded, AppendOptions how) {
      begin_appends<std::ranges::range_value_t<Requests>>(core, *adapter, std::move(encoded),
                                                          std::move(how), std::move(handler));
    };
    return initiate<Results, Token>(token, at_core(start), adapter_,
                                    append_request::encode_all<S>(requests), std::move(options));
  }
  template <AllAppendable<S> Requests, class Token>
  auto async_append_all(Requests&& requests, Token&& token) {
    return async_append_all(std::forward<Requests>(requests), AppendOptions(),
                            std::forward<Token>(token));
  }

  // Opens a session for a client that may retry its entries through this node or another one:
  // void(absl::StatusOr<SessionId>), for AppendOptions::session. The session ends with
  // async_end_session(), or after its time-out without use; later appends in it fail with
  // kSessionEnded. If the maximum of sessions is open (half of Tuning::origins_max), the new one
  // takes the place of the session that was idle for longest, if that was at least a minute;
  // otherwise the call fails with kOverloaded. If sessions have users, the user with the most loses
  // one first, even one in use, and a user with fewer than the newcomer loses none. Clients in
  // other processes can use synod/client.hpp instead.
  template <class Token>
  auto async_open_session(SessionOptions options, Token&& token) {
    static_assert(check_kept_outcomes<S>());
    return post<absl::StatusOr<SessionId>>(std::forward<Token>(token), &NodeCore::open_session,
                                           options);
  }
  template <class Token>
  auto async_open_session(Token&& token) {
    return async_open_session(SessionOptions(), std::forward<Token>(token));
  }
  // Ends a session: void(absl::Status).
  template <class Token>
  auto async_end_session(SessionId session, Token&& token) {
    return post<absl::Status>(std::forward<Token>(token), &NodeCore::end_session, session,
                              Caller::server());
  }

  // Calls `function(const S&)` on the node's strand when the state is as recent as `options`
  // demand, and completes with its result: void(absl::StatusOr<that>). The function returns a copy
  // of what it reads. For a state on disk, `function(const S&, View&)` reads the database. It runs
  // on another thread, perhaps after a cancellation, so it must own what it uses.
  template <class Function, class Token>
    requires ReaderFor<Function, S>
  auto async_read(ReadOptions options, Function&& function, Token&& token) {
    return read<Token>(options, std::forward<Function>(function), token);
  }
  template <class Function, class Token>
    requires ReaderFor<Function, S>
  auto async_read(Function&& function, Token&& token) {
    return async_read(ReadOptions(), std::forward<Function>(function), std::forward<Token>(token));
  }
  // Completes with the state's answer(query) once its waits_for() allows: void(StatusOr<that>).
  template <class State = S, QueryFor<State> Query = typename State::Query, class Token>
  auto async_ask(const Query& query, ReadOptions options, Token&& token) {
    return async_ask(Caller::server(), query, options, std::forward<Token>(token));
  }
  // The same, for a client of a port of your own.
  template <class State = S, QueryFor<State> Query = typename State::Query, class Token>
  auto async_ask(Caller caller, const Query& query, ReadOptions options, Token&& token) {
    const typename State::Query& whole = query;
    return initiate<AskEnding<State, Query>, Token>(
        token, at_core(query_detail::BeginAsk<AskedAs<Query, State>>()), adapter_, options,
        std::move(caller), whole);
  }

  // --- Leadership --------------------------------------------------------------------------------

  // Asks the leader, which may be another node, to hand over to `successor`: void(absl::Status), Ok
  // when that node leads. The leader resigns only if the successor answers, has caught up and
  // reaches a quorum. Otherwise the call fails with the reason, after at most three times
  // Tuning::quorum_timeout, or longer if the disks are slow. If the leader was asked, or this
  // node stops meanwhile, the code is kUnknown: the transfer may still happen for as long again.
  template <class Token>
  auto async_transfer_leadership(NodeId successor, Token&& token) {
    return post<absl::Status>(std::forward<Token>(token), &NodeCore::transfer_leadership,
                              successor);
  }

  // Founds the cluster, with the other founders: void(absl::StatusOr<ClusterId>). Call it once, at
  // any founder, when a person sets the cluster up, and never at each start. FailedPrecondition:
  // the node has a cluster, is no founder, or hears of a cluster. DeadlineExceeded: the founders
  // that the error names did not take part within Tuning::append_timeout, counted from the end of
  // the founding delay. After both errors the command has no later effect. Unknown: the node
  // stopped meanwhile.
  template <class Token>
  auto async_found(Token&& token) {
    return post<absl::StatusOr<ClusterId>>(std::forward<Token>(token), &NodeCore::found, false);
  }
  // Ends the wait of a cluster for one more node, which this unsure node has caused
  // (synod/doubt.hpp): void(absl::Status). If its disk has really lost votes, acknowledged entries
  // can be lost. FailedPrecondition: the node is not unsure.
  template <class Token>
  auto async_waive(Token&& token) {
    return post<absl::Status>(std::forward<Token>(token), &NodeCore::waive);
  }

  // Voids an entry that no node has applied or can apply, so that all go on: void(absl::Status). If
  // this node hangs in it, restart it after this call, and repeat that. It ignores cancellations.
  template <class Token>
  auto async_skip(RoundNum round, Token&& token) {
    return async_skip(round, {}, std::forward<Token>(token));
  }
  // The same, and the caller vouches that these absent members have not applied the entry.
  template <class Token>
  auto async_skip(RoundNum round, const std::vector<NodeId>& vouched, Token&& token) {
    return begin_to_the_end<absl::Status>(std::forward<Token>(token),
                                          [round, vouched](const NodeCorePtr& core, auto done) {
                                            core->skip(round, vouched, std::move(done));
                                          });
  }

  // --- Upgrades (docs/how-to/upgrade.md) ---------------------------------------------------------

  // Asks each member for the newest version that its program supports:
  // void(absl::StatusOr<VersionReport>).
  template <class Token>
  auto async_versions(Token&& token) {
    return post<absl::StatusOr<VersionReport>>(std::forward<Token>(token), &NodeCore::ask_versions);
  }
  // Asks as async_versions() does, and then raises the cluster to that version. Older programs
  // cannot run afterwards. FailedPrecondition: a member is silent, has an older program or has
  // trouble with its state, and nothing has changed. Other errors are those of an append. A repeat
  // is harmless.
  template <class Token>
  auto async_upgrade(Token&& token) {
    return post<absl::StatusOr<VersionReport>>(std::forward<Token>(token), &NodeCore::upgrade);
  }

  // --- For the authors of decorations ------------------------------------------------------------

  // Makes an operation that completes with a Result, for any completion token. It begins with
  // `start(std::shared_ptr<NodeLink>, absl::AnyInvocable<void(Result)> done)`. If `start` takes a
  // CancellationPtr as a third argument, a terminal cancellation completes the call at once, and
  // `done` then drops its result. Result must be an absl::Status or an absl::StatusOr for that.
  template <class Result, class Start, class Token>
  auto async_call(Start start, Token&& token) {
    using Done = absl::AnyInvocable<void(Result)>;
    if constexpr (std::invocable<const Start&, std::shared_ptr<NodeLink>, Done>) {
      return begin_to_the_end<Result>(std::forward<Token>(token),
                                      [start](const NodeCorePtr& core, auto done) {
                                        start(link_to(core), Done(std::move(done)));
                                      });
    } else {
      return begin<Result>(
          std::forward<Token>(token), Fate::kUnknown,
          [start](const NodeCorePtr& core, auto done, const CancellationPtr& cancellation) {
            start(link_to(core), Done(std::move(done)), cancellation);
          });
    }
  }

  // --- Snapshots and looking inside --------------------------------------------------------------

  // Takes a snapshot of the state as it is now, and saves it in the storage:
  // void(absl::StatusOr<SavedSnapshot>).
  template <class Token>
  auto async_take_snapshot(Token&& token) {
    return post<absl::StatusOr<SavedSnapshot>>(std::forward<Token>(token),
                                               &NodeCore::take_snapshot);
  }
  // The same, and then reads the whole snapshot into memory, for install_snapshot():
  // void(absl::StatusOr<SnapshotPtr>).
  template <class Token>
  auto async_copy_snapshot(Token&& token) {
    return post<absl::StatusOr<SnapshotPtr>>(std::forward<Token>(token), &NodeCore::copy_snapshot);
  }
  // Copies a new snapshot into a file in `directory`, which it creates, while the node works:
  // void(absl::StatusOr<Backup>). Backup::is_stale is set unless a quorum confirms within a second
  // that the node has all acknowledged entries. See docs/how-to/recover.md.
  template <class Token>
  auto async_back_up(std::string directory, BackupOptions options, Token&& token) {
    return post<absl::StatusOr<Backup>>(std::forward<Token>(token), &NodeCore::back_up,
                                        std::move(directory), options, BackupDemand::kIfPossible);
  }
  // The same, and it removes no older backup.
  template <class Token>
  auto async_back_up(std::string directory, Token&& token) {
    return async_back_up(std::move(directory), {.keep = BackupOptions::kKeepAll},
                         std::forward<Token>(token));
  }
  // Installs a snapshot that a node of this cluster took, if it is newer than the node's state,
  // once the storage holds it.
  void install_snapshot(SnapshotPtr snapshot) {
    core()->post(&NodeCore::install_snapshot, std::move(snapshot));
  }
  // Drops the state, like an apply() that throws. The node then fetches a snapshot from another
  // node.
  void eject(std::string reason) { core()->post(&NodeCore::eject, std::move(reason)); }
  // Saves the node's latest inputs in NodeOptions::recording_directory, for `synod replay`:
  // void(absl::StatusOr<std::string>), with the path of the file.
  template <class Token>
  auto async_save_recording(Token&& token) {
    return post<absl::StatusOr<std::string>>(std::forward<Token>(token), &NodeCore::save_recording);
  }
  // Completes with a copy of the node's status: void(NodeStatus). It waits for nothing, so a
  // cancellation does not shorten it.
  template <class Token>
  auto async_status(Token&& token) {
    return begin_to_the_end<NodeStatus>(
        std::forward<Token>(token),
        [](const NodeCorePtr& core, auto done) { core->post(&NodeCore::status, std::move(done)); });
  }
  // The code that keeps the node's thread or its database's writer for too long, if any. Unlike
  // async_status(), it answers while the node's thread is stuck.
  [[nodiscard]] std::optional<Stall> stall() const { return core()->stall(); }
  // Call this only on get_executor().
  [[nodiscard]] ReplicaView view() const { return core()->view(); }
  // The same as view().leader, but cheap enough for each request. Only on get_executor().
  [[nodiscard]] Leader leader() const { return core()->leader(); }

  // The strand on which the node runs.
  [[nodiscard]] asio::any_io_executor get_executor() const { return core()->executor(); }
  // For the ports of the library; applications do not need it.
  [[nodiscard]] const NodeCorePtr& core() const { return owner_.core(); }

 private:
  friend class NodeHandles;
  struct Made {};

  template <class Where>
  static asio::any_io_executor executor_from(Where& where) {
    if constexpr (std::derived_from<Where, asio::execution_context>) {
      return where.get_executor();
    } else {
      return where;
    }
  }
  template <class... Values>
  static MadeState<S> in_memory(StateArguments<Values...> values) {
    return MadeState<S>::in_memory(
        std::make_unique<StateAdapter<S>>(std::move(values).template maker<S>()));
  }
  Node(StateAdapter<S>* adapter, NodeCorePtr core) : adapter_(adapter), owner_(std::move(core)) {}
  Node(Made, MadeState<S> state, const asio::any_io_executor& executor, NodeOptions&& options,
       CommunicatorFactory communicator, StorageFactory storage)
      : adapter_(state.adapter),
        owner_(executor, with_state_source(std::move(options)), std::move(communicator),
               std::move(storage), std::move(state.machine)) {}

  NodeOptions&& with_state_source(NodeOptions&& options) const {
    if (options.voter != nullptr)
      options.voter->use_state_source(StateSource::held_by<S>(*adapter_));
    return std::move(options);
  }

  template <class Token, class Request>
  auto append(Request&& request, AppendOptions&& options, Token& token) {
    using What = std::remove_cvref_t<Request>;
    // Only a token that begins the call later copies the request, or the pointer to the core.
    using Passed = std::conditional_t<std::is_lvalue_reference_v<Request>, const What&, Request&&>;
    const auto start = [](auto handler, const NodeCore* /*for its strand*/, const NodeCorePtr& core,
                          StateAdapter<S>* adapter, const What& what, const AppendOptions& how) {
      begin_append(core, *adapter, what, how, std::move(handler));
    };
    return initiate<AppendEnding<What, S>, Token>(
        token, InitiationAt<const NodeCore*, strand_at, decltype(start)>(core().get(), start),
        core(), adapter_, static_cast<Passed>(request), std::move(options));
  }
  template <class Token, class Function>
  auto read(ReadOptions options, Function&& function, Token& token) {
    using What = std::decay_t<Function>;
    return initiate<ReadEnding<What, S>, Token>(
        token,
        at_core([](auto handler, const NodeCorePtr& core, StateAdapter<S>* adapter, ReadOptions how,
                   What what) {
          begin_read(core, *adapter, how, std::move(what), std::move(handler));
        }),
        adapter_, options, What(std::forward<Function>(function)));
  }

  // An exception from `function` leaves the io_context's run(), but only after the node's turn.
  template <class Function>
  auto guarded(Function function) const {
    return [weak = std::weak_ptr(owner_.core()),
            function = std::move(function)](const auto& argument) mutable {
      try {
        function(argument);
      } catch (...) {
        if (const auto core = weak.lock()) core->throw_later(std::current_exception());
      }
    };
  }

  template <class Start>
  auto at_core(Start start) const {
    return InitiationAt<NodeCorePtr, strand_of, Start>(owner_.core(), std::move(start));
  }

  // For a call that ignores cancellations.
  template <class Result, class Token, class Begin>
  auto begin_to_the_end(Token&& token, Begin start) {
    return initiate<Result, Token>(
        token, at_core([start](auto handler, const NodeCorePtr& core) {
          start(core, bind_handler<Result>(std::move(handler), core->executor()));
        }));
  }

  // For a call that a cancellation ends with `fate`.
  template <class Result, class Token, class Begin>
  auto begin(Token&& token, Fate fate, Begin start) {
    const auto with_handler = [start, fate](auto handler, const NodeCorePtr& core) {
      const CancellationPtr cancellation =
          cancellation_of(handler, [&] { return core->executor(); });
      start(core,
            bind_until_cancelled<Result>(std::move(handler), core->executor(), cancellation, fate),
            cancellation);
    };
    return initiate<Result, Token>(token, at_core(with_handler));
  }

  // Calls a method of the core on its strand.
  template <class Result, class Token, class Method, class... Arguments>
  auto post(Token&& token, Method method, Arguments... arguments) {
    return begin<Result>(std::forward<Token>(token), Fate::kUnknown,
                         [=](const NodeCorePtr& core, auto done, const CancellationPtr&) {
                           core->post(method, arguments..., std::move(done));
                         });
  }

  StateAdapter<S>* adapter_;  // Owned by the core.
  NodeOwner owner_;
};

}  // namespace synod
