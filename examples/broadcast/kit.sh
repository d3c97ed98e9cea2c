# Sourced, never run: what the scripts in this folder share.
# shellcheck shell=bash
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd) || exit 3

# --- One process -----------------------------------------------------------------------------------

# SYNOD_ABCAST names a program that is built already.
find_program() {
  . "$here/../common/build.sh"
  SYNOD_ABCAST=${SYNOD_ABCAST:-$(synod_build broadcast synod-abcast)} || exit 3
  export SYNOD_ABCAST
}

# become ROLE ID [CONFIG] [OPTION…]
become() {
  find_program
  exec "$SYNOD_ABCAST" "$@"
}

# --- A run -----------------------------------------------------------------------------------------

declare -A pids=()

# Prints the comment at the top of the script.
usage() { sed -n '2,/^[^#]/s/^# \?//p' "$0"; }
answer_help() {
  [[ ${1:-} == --help || ${1:-} == -h ]] || return 0
  usage
  exit 0
}

# begin DIR N: reads the arguments, removes the files of the last run, and draws N values for each client.
begin() {
  answer_help "$@"
  if [ $# -lt 2 ] || [ -z "${*: -1}" ] || ! [[ $2 =~ ^[1-9][0-9]{0,8}$ ]] || [ ! -x "$1/acceptor.sh" ]; then
    usage >&2
    echo 'DIR is the folder with acceptor.sh and the other roles. N is the number of values.' >&2
    exit 2
  fi
  roles=$1 count=$2 config=${SYNOD_CONFIG:-$here/paxos.conf}
  find_program
  "$SYNOD_ABCAST" check-config "$config" >/dev/null || exit 2
  if [ -n "${SYNOD_DATA_DIR:-}" ] && compgen -G "$SYNOD_DATA_DIR/acceptor-*" >/dev/null; then
    echo "$SYNOD_DATA_DIR holds the values of an earlier run: set SYNOD_DATA_DIR to a new directory." >&2
    exit 3
  fi
  "$here/clean.sh" && "$here/generate.sh" "$count" >prop1 && "$here/generate.sh" "$count" >prop2 || exit 3
  trap stop_all EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
}

# start ROLE ID…: a client reads prop<ID>, a learner writes learn<ID>, and each logs to <ROLE><ID>.log.
start() {
  local role=$1 id input=/dev/null output=/dev/null options=()
  for id in "${@:2}"; do
    [ "$role" = client ] && input=prop$id options=("${client_options[@]}")
    [ "$role" = learner ] && output=learn$id
    : >"$role$id.log"
    "$roles/$role.sh" "$id" "$config" "${options[@]}" <"$input" >"$output" 2>"$role$id.log" &
    pids[$role$id]=$!
  done
}
client_options=()

# crash NAME…: such as acceptor1.
crash() {
  local name
  for name in "$@"; do
    echo "killing $name"
    kill -KILL "${pids[$name]}"
    wait "${pids[$name]}" 2>/dev/null
    unset "pids[$name]"
  done
}

# wait_for COMMAND…: until it succeeds. Fails after five seconds in which no learner has printed anything.
wait_for() {
  local printed last='' since=$SECONDS
  until "$@"; do
    expect_members
    printed=$(stat -c %s learn[12] 2>/dev/null)
    [ "$printed" = "$last" ] || last=$printed since=$SECONDS
    ((SECONDS - since <= 5)) || return 1
    sleep 0.02
  done
}

# Only clients end by themselves.
expect_members() {
  local name
  for name in "${!pids[@]}"; do
    [[ $name == client* ]] || kill -0 "${pids[$name]}" 2>/dev/null && continue
    printf '%s has ended:\n%s\n' "$name" "$(tail -n 3 "$name.log")" >&2
    exit 3
  done
}

# are_ready NAME…
are_ready() {
  local name
  for name in "$@"; do grep -q ': ready$' "$name.log" || return 1; done
}

# have_learned COUNT ID…
have_learned() {
  local id
  for id in "${@:2}"; do [ "$(wc -l <"learn$id")" -ge "$1" ] || return 1; done
}

# Waits until both learners have all values, or get no more. check_all.sh judges the run.
end() {
  if ! wait_for have_learned $((2 * count)) 1 2; then
    echo 'Nothing was delivered for five seconds. The last lines of the logs:' >&2
    tail -q -n 1 acceptor[123].log proposer[12].log >&2
  fi
  stop_all
  echo "$((2 * count)) values proposed; learner 1 printed $(wc -l <learn1), learner 2 printed $(wc -l <learn2)"
}

stop_all() {
  [ ${#pids[@]} -gt 0 ] || return 0
  kill -TERM "${pids[@]}" 2>/dev/null
  wait "${pids[@]}" 2>/dev/null
  pids=()
}

# run_with ACCEPTOR…: two learners, two proposers, two clients, and these acceptors.
run_with() {
  start acceptor "$@"
  start learner 1 2
  start proposer 1 2
  start client 1 2
  end
}
