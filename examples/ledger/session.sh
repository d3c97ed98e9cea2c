# Sourced, never run: prepares the shell that `run` starts.
# shellcheck shell=bash

unset BASH_ENV HISTFILE
PS1='ledger$ '
# `ledger follow` would wait for the nodes for ever.
trap 'trap "" TERM; jobs -p | xargs -r kill 2>/dev/null || true' EXIT
