#!/usr/bin/env bash
# run_catch_up.sh DIR N: learner 2 and client 2 start when learner 1 has all values of client 1.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
begin "$@"
start acceptor 1 2 3
start learner 1
start proposer 1 2
start client 1
wait_for have_learned "$count" 1
start learner 2
start client 2
end
