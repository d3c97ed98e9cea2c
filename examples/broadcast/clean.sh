#!/usr/bin/env bash
# clean.sh: removes the files of the last run from the working directory.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
answer_help "$@"
rm -f prop[12] learn[12] {acceptor,proposer,learner,client}[123].log
