#!/usr/bin/env bash
# run_1acceptor.sh DIR N: as run.sh, but only acceptor 1 starts. The learners must print nothing.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
begin "$@"
run_with 1
