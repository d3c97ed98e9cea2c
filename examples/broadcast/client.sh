#!/usr/bin/env bash
# client.sh ID [CONFIG] [OPTION…]: runs one client.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
become client "$@"
