#!/usr/bin/env bash
# learn.sh ID [CONFIG] [OPTION…]: runs one learner.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
become learner "$@"
