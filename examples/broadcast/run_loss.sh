#!/usr/bin/env bash
# run_loss.sh DIR N [P]: as run.sh, but each process loses the share P of what it receives (default 0.1).
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
export SYNOD_LOSS=${3:-${SYNOD_LOSS:-0.1}}
begin "$@"
run_with 1 2 3
