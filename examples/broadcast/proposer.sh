#!/usr/bin/env bash
# proposer.sh ID [CONFIG] [OPTION…]: runs one proposer.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
become proposer "$@"
