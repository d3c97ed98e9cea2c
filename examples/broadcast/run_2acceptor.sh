#!/usr/bin/env bash
# run_2acceptor.sh DIR N: as run.sh, but acceptor 3 never starts.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
begin "$@"
run_with 1 2
