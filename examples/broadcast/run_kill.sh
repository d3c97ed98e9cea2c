#!/usr/bin/env bash
# run_kill.sh DIR N [acceptor|2acceptors|leader]: as run.sh, but kills these processes on the way
# (default: one acceptor). The clients take about two seconds for their values.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
victim=${3:-acceptor}
[[ $victim =~ ^(acceptor|2acceptors|leader)$ ]] || { usage >&2; exit 2; }
begin "$@"
start acceptor 1 2 3
start learner 1 2
start proposer 1 2
wait_for are_ready acceptor{1,2,3} proposer{1,2}
client_options=(--rate $(((count + 1) / 2)))
start client 1 2
wait_for have_learned $((count / 2)) 1
case $victim in
  acceptor) crash acceptor1 ;;
  2acceptors) crash acceptor1 acceptor2 ;;
  leader) crash "$(grep -h ': leads$' proposer[12].log | sort | tail -n 1 | sed -E 's/.* (proposer) (.):.*/\1\2/')" ;;
esac
end
