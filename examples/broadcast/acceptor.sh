#!/usr/bin/env bash
# acceptor.sh ID [CONFIG] [OPTION…]: runs one acceptor.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
become acceptor "$@"
