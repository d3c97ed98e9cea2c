# Sourced, never run: reads the options of a script that starts a cluster on this machine, and stops the nodes
# at its end. The script first sets its default `port`, and perhaps `default_nodes` and `more_usage`.
# Before start_cluster, it defines three functions of a node's id:
# peer_port, client_port, and status_of, which prints the node's status line.
# shellcheck shell=bash

nodes=${default_nodes:-3} default_port=$port folder='' temporary='' client=''
declare -a pids=() logs=()

# fail WHY: ends everything with status 1.
fail() {
  printf 'run: %s\n' "$*" >&2
  exit 1
}
usage() {
  printf 'run: %s\nusage: run [--nodes %s] [--data DIR] [--port %s]%s\n' \
    "$1" "${default_nodes:-3}" "$default_port" "${more_usage:-}" >&2
  exit 2
}

while [ $# -gt 0 ]; do
  case $1 in
    --help | -h)
      sed -n '2,4s/^# //p' "$0"
      exit 0
      ;;
    --nodes | --data | --port)
      [[ -n ${2:-} && $2 != --* && $2 != -h ]] || usage "a value is missing after $1"
      case $1 in
        --nodes) nodes=$2 ;;
        --data) folder=$2 ;;
        --port) port=$2 ;;
      esac
      shift 2
      ;;
    *) usage "unknown option: $1" ;;
  esac
done
[[ $nodes =~ ^[0-9]{1,2}$ ]] && ((10#$nodes >= 1 && 10#$nodes <= 15)) || usage '--nodes needs a number from 1 to 15'
[[ $port =~ ^[0-9]{1,5}$ ]] && ((10#$port >= 1 && 10#$port + 2 * 10#$nodes <= 65536)) ||
  usage '--port needs the number of a port'
# What a shell has left alone, and the nodes would refuse: a ~, quotation marks, blanks, variables.
stray='^([-~"'"'"'=]|[[:space:]])|[[:space:]]$|\$[({[:alpha:]]'
[[ $folder =~ $stray && ! -e $folder ]] && usage "--data needs a plain path: create '$folder' if you mean that name"
nodes=$((10#$nodes)) port=$((10#$port))

# --- The end, however it comes ---------------------------------------------------------------------

stop() {
  local pid
  trap '' INT TERM HUP
  [ -n "${watcher:-}" ] && kill -TERM "$watcher" 2>/dev/null && wait "$watcher" 2>/dev/null
  [ -n "$client" ] && kill -TERM "$client" 2>/dev/null
  for pid in "${pids[@]}"; do kill -TERM "$pid" 2>/dev/null; done
  for pid in "${pids[@]}"; do
    for _ in {1..100}; do
      kill -0 "$pid" 2>/dev/null || break
      sleep 0.05
    done
    kill -KILL "$pid" 2>/dev/null
    wait "$pid" 2>/dev/null
  done
  [ -n "$temporary" ] && rm -rf "$temporary"
}
trap stop EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
trap 'exit 129' HUP

# --- The cluster -----------------------------------------------------------------------------------

if [ -z "$folder" ]; then
  temporary=$(mktemp -d) || exit 1
  folder=$temporary
fi
mkdir -p "$folder" || fail "cannot create the directory $folder"
[ -s "$folder/cluster-id" ] && [ -s "$folder/nodes" ] || echo "$nodes" >"$folder/nodes"
[ "$(<"$folder/nodes")" = "$nodes" ] || fail "the cluster in $folder needs --nodes $(<"$folder/nodes")"

# died: says what became of a node that ended, and is true where there is one.
died() {
  local at
  for at in "${!pids[@]}"; do
    kill -0 "${pids[$at]}" 2>/dev/null && continue
    printf 'run: node %s ended:\n' "$((at + 1))" >&2
    tail -n 5 "${logs[$at]}" >&2
    if grep -qi 'in use' "${logs[$at]}"; then
      printf 'run: a port from %s to %s is taken: choose others with --port\n' \
        "$port" "$((port + 2 * nodes - 1))" >&2
    fi
    return 0
  done
  return 1
}

# serves ID: whether that node has its own ports and takes part. It notes the cluster's identity.
serves() {
  grep -q 'serving clients' "$folder/node-$1.log" &&
    [[ $(status_of "$1" 2>&1 </dev/null) =~ participation=active.*cluster_id=([0-9a-f]{16}) ]] &&
    echo "${BASH_REMATCH[1]}" >"$folder/cluster-id"
}

# A wiped node may stay passive: a majority that takes part is enough.
wait_until_it_serves() {
  local id active until=$((SECONDS + 60))
  while [ "$SECONDS" -lt "$until" ]; do
    died && return 1
    active=0
    for ((id = 1; id <= nodes; ++id)); do serves "$id" && active=$((active + 1)); done
    [ $((2 * active)) -gt "$nodes" ] && ! died && return 0
    sleep 0.05
  done
  printf 'run: the cluster is not ready after 60 s. The last lines of its logs:\n' >&2
  tail -n 5 "${logs[@]}" >&2
  return 1
}

# start_cluster COMMAND…: returns when the cluster serves. Sets `clients` to the addresses for clients.
start_cluster() {
  cluster='' clients=''
  for ((id = 1; id <= nodes; ++id)); do
    cluster+=${cluster:+,}$id=127.0.0.1:$(peer_port "$id")
    clients+=${clients:+,}127.0.0.1:$(client_port "$id")
  done
  # Only a new folder gets a new cluster. Later, nodes whose directories are missing must wait.
  options=(--found automatically)
  [ "$nodes" -eq 1 ] && options+=(--found-alone)
  [ -s "$folder/cluster-id" ] && options=(--cluster-id "$(<"$folder/cluster-id")")
  for ((id = 1; id <= nodes; ++id)); do
    log=$folder/node-$id.log
    [ -e "$folder/node-$id/lock" ] && ! flock -n "$folder/node-$id/lock" true &&
      fail "another process uses $folder/node-$id: stop it, or choose another directory with --data"
    admin=()
    [ -n "${with_admin_ports:-}" ] && admin=(--admin "$folder/node-$id.sock")
    : >"$log" || fail "cannot write $log"
    "$@" --id "$id" --cluster "$cluster" --data "$folder/node-$id" "${admin[@]}" \
      --clients "127.0.0.1:$(client_port "$id")" "${options[@]}" </dev/null >"$log" 2>&1 &
    pids+=($!)
    logs+=("$log")
  done
  wait_until_it_serves || exit 1
}
