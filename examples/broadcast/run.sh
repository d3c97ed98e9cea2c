#!/usr/bin/env bash
# run.sh DIR N: three acceptors, two proposers, two learners, and two clients with N values each.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
begin "$@"
run_with 1 2 3
