"""The tables that tidy.py reads: floors, who may include what, and banned words."""
import re

SHIPPED = ("core/", "decorations/", "examples/")
FROZEN = "tests/released/0.4/pages/"  # As the manual printed them.
SKIPPED_FOLDERS = {".git", ".cache", "build", "__pycache__", "third_party"}
TEXT_ENDINGS = (".hpp", ".cpp", ".py", ".md", ".txt", ".cmake", ".in", ".sh", ".json", ".pml",
                "run")

# A floor may include itself and these. tests and bench are no floors.
BELOW = {
    "base": [], "protocol": ["base"], "node": ["base", "protocol"],
    "wire": ["base", "protocol", "node"],
    "requests": ["base", "protocol", "node", "wire"],
    "journal": ["base", "protocol", "node", "wire"],  # For the bytes of a record.
    "state": ["base", "protocol", "node"],
    "disk": ["base", "protocol", "node", "state"],
    "host": ["base", "protocol", "node", "wire", "journal", "state"],
    "groups": ["base", "protocol", "node", "wire", "journal", "state", "host", "decorations"],
    "follow": ["base", "protocol", "node", "wire", "journal", "state"],
    "client": ["base", "protocol", "node", "wire", "requests", "state", "host"],
    "groups_client": ["base", "protocol", "node", "wire", "requests", "state", "host", "groups", "client"],
    "monitor": ["base", "protocol", "node", "host", "client"],
    "http": ["base", "protocol", "node", "requests", "state", "host", "client"],
    "groups_admin": ["base", "protocol", "node", "journal", "host", "groups", "client"],
    "groups_monitor": ["base", "protocol", "node", "host", "groups", "client", "monitor", "groups_admin"],
    "database": ["base", "node"],  # Only headers, which the next two share.
    "sqlite": ["base", "node", "wire", "database"], "rocksdb": ["base", "node", "database"],
    "tls": ["base", "protocol", "node", "host"],
    "simulation": ["disk", "follow", "base", "protocol", "node", "wire", "requests", "journal", "state"],
    "old_data": ["base", "protocol", "node", "wire", "journal", "state"],
    "decorations": ["base", "protocol", "node"],
    "serve": ["base", "protocol", "node", "state", "host", "client", "decorations"],
    "config": ["base", "protocol", "node", "state", "host", "client", "decorations", "serve", "monitor"],
    "groups_serve": ["base", "protocol", "node", "host", "client", "decorations", "serve", "groups", "groups_client",
                     "groups_admin"],
    "groups_config": ["base", "groups", "groups_serve", "groups_monitor", "config"],
    "testing": ["base", "protocol", "node", "wire", "journal", "state"],
    "examples": ["groups", "groups_client", "follow", "base", "protocol", "node", "wire", "journal", "state", "host", "client",
                 "simulation", "decorations", "serve", "config", "testing", "tls", "monitor", "tools", "sqlite", "rocksdb",
                 "groups_serve", "groups_config", "old_data", "database", "disk", "http"],
}
# Within these floors, a folder may include only itself and the folders before it. "" is the floor's own folder.
FOLDER_ORDER = {
    "protocol": ["values", "shared", "paxos", "log", "leader", "reads", "acceptor", "snapshots", "members", "doubt",
                 "learning", "proposer", "rest", "replica recording skipping"],
    "node": ["shared", "appends", "storage", ""],
    "host": ["posix", "log", "shared", "tcp", "multicast", "watch", "work", ""],
}
# The floor of each public header, or of each folder of them, under synod/.
PUBLIC = {
    "base": "bytes payload_owner check hash lifetime limits one_of prng probe probe_names recorded"
            " head_row outcomes/outcome_sums json_string log_time number_text"
            " stamp quad_math query_topic or_silence printing release silence stall text tuning types whereabouts",
    "protocol": "append applied_run caller cluster component entry entry_key event fields leader message origin record replica roster"
                " replica_view snapshot snapshot_loader state_machine state_store transit version voter doubt",
    "node": "feed_page feed_source cancellation communicator communicator_wrapper component_access decoration file_system memory_storage"
            " database duration network_status node_link node_status request_options retry run_result runtime status storage"
            " write_status machine_judge",
    "wire": "checksum wire", "requests": "client_options client_service", "journal": "backup journal",
    "state": "typed_page component_census component_set entry_buffer guarded_archive guarded_types large_map snapshot_trial state state_adapter state_arguments state_calls typed_voter disk_machine disk_state"
             " added_fields reflection query_calls"
             " apply_link outcomes/outcome_hash versioned_answer stand_in state_source state_voter protobuf_message value_format old_data/",
    "host": "asio_runtime initiation bound_handler cancellable dated_key fault_injector heap in_process_communicator"
            " destinations listener log log_thread multicast_communicator node node_core node_options packet_communicator"
            " pending_appends posix_file_system lifeline leader_term leader_work"
            " node_handles queued_handler typed_query waiting_query"
            " tcp_communicator text_file tls tls_session tracer typed_append typed_appends users",
    "sqlite": "sql sql_state sqlite", "rocksdb": "rocksdb",
    "groups": "groups/", "follow": "feed", "tls": "authority", "monitor": "monitor",
    "groups_client": "groups/group_client groups/group_port",
    "groups_admin": "groups/admin_port", "groups_monitor": "groups/monitor",
    "http": "http http/ json json_format json_protobuf",
    "client": "admin_port blocking_client client client_question client_port untyped_service status_line",
    "simulation": "simulation/", "testing": "testing/", "decorations": "decorations/",
    "serve": "in_process_cluster serve",
    "config": "config settings", "groups_serve": "groups/serve", "groups_config": "groups/config",
}
FLOOR_OF = {name: floor for floor, names in PUBLIC.items() for name in names.split()}
# The floors that may include each third-party header; a std header has neither dot nor slash.
THIRD_PARTY = [
    (r"absl/", "groups groups_client follow disk node wire requests journal state host client simulation decorations serve testing"
               " database sqlite rocksdb tls monitor config old_data examples groups_admin groups_monitor groups_serve"
               " http"),
    (r"cereal/", "state groups sqlite http examples"),
    (r"asio", "host groups groups_admin groups_client groups_serve client monitor serve config examples"),
    (r"sqlite3\.h", "sqlite examples"),
    (r"rocksdb/", "rocksdb examples"),
    (r"openssl/", "tls http examples"),
    (r"boost/beast/|google/protobuf/|cxxabi\.h|simdjson\.h", "http"),
    (r"nlohmann/", "http examples"),
    (r"prometheus/|microhttpd", "monitor"),
    (r"isa-l|xxh", "wire journal"),
    (r"CLI/|spdlog/|toml\+\+/", "config"),
    (r"boost/asio/|lua5\.1/|ext/pb_ds/|zmq\.hpp", "examples"),
    (r"gtest/|gmock/", "testing"),
    (r"[\w/]+\.h$", "host client database tls monitor serve config examples"),
]
# What need not print: options, secrets, holders of functions, traits, and the calls of a replica.
NO_VALUES = (r"\w*(Options|Hooks|Limits|Kinds)|Tuning|DecorationChoice|TypeLoss|DiskFaults|NetworkConditions|FaultPlan"
             r"|TlsFiles|TlsLogin|User|ServerParts|NodeParts|HostContext|AppendRequest|ReadRequest|Command|Setting"
             r"|SettingValue|Number|StateArguments|AnswerOf|LocalOf|ValueFormat|SqlTuple|LoadedSnapshot"
             r"|InProcessParts|JsonFormat|WorkLaunch")
WITHOUT_VALUES = r"/(detail|testing)/|/(replica|reflection)\.hpp"
# The members that a recording leaves out on purpose: pointers out of the replica, and the buffer of an answer.
NOT_RECORDED = {"TapedApplication": ("state_", "voter_", "tape_", "text_")}
SEEDED = "follow base protocol node wire requests journal state disk simulation decorations"
QUIET = "follow base protocol node wire requests journal decorations"
BANNED = [  # pattern, floors that may not hold it, what is wrong
    (r"_clock::now|clock_gettime|gettimeofday|std::time\(|absl::Now|#include <ctime>", SEEDED,
     "reads a clock: time is an argument"),
    (r"random_device|std::mt19937|std::s?rand\(|_distribution\b|#include <random>", SEEDED,
     "draws from something other than Prng"),
    (r"std::(mutex|shared_mutex|recursive_mutex|condition_variable|lock_guard|unique_lock)\b|"
     r"absl::Mutex|#include <(mutex|shared_mutex|condition_variable)>", SEEDED, "uses a mutex"),
    (r"std::(j?thread|this_thread|async|future)\b|pthread_|#include <(thread|future)>", SEEDED,
     "uses a thread"),
    (r"unordered_(map|set)|(flat|node)_hash_(map|set)", "base protocol", "uses a hash container"),
    (r"\bthrow\b(?! *\()", QUIET, "throws"),
    (r"(?<![\w_])assert\(", " ".join(BELOW), "uses assert: SYNOD_CHECK is always on"),
    (r"\bco_(await|return|yield)\b", SEEDED + " host groups groups_client client", "uses a coroutine (ADR 7)"),
    (r"SYNOD_(HAS_|\w+_LEADERSHIP|DELEGATION|HEARTBEATS|CATCH_UP|AUTOFILL|MASTER_LEASES|VERIFICATION|"
     r"SNAPSHOTS)",
     QUIET + " state host",
     "knows a decoration's option: the core serves every subset"),
    (r"(\.|->)is_(one_of_many|catalog)\b|synod groups|groups-\w+\.md|hold_group|\b[Gg]roup 0\b", "protocol node",
     "knows of groups: name what it does, and derive that option in host/node_options.cpp"),
]
# The decorations that need each entry, are a base of others, or are short for teaching.
SEE_EACH_ENTRY = ("/clerk.hpp", "/snapshots.hpp", "/feed_source.hpp", "/roll_call.hpp")
HASHED = re.compile(r"(?:unordered|flat_hash|node_hash)_(?:map|set)<[^;]*>\s+(\w+)\s*[;={]")
EVERYWHERE = [  # in every text file
    (r"[ \t]+$", "trailing white space"), (r"\t", "a tab"),
    (r"(?<![\w.~])/(?:work|home|root|farm)/\w", "a path of one machine"),
    (r"(//|#|\*|<!--) *(TODO|FIXME|XXX)\b(?!\(#\d+\): )|\b(TODO|FIXME) *:", 
     "a TODO without its issue: TODO(#12): Sentence."),
]
