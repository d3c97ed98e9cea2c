#!/usr/bin/env bash
# generate.sh N: prints N random numbers from 0 to 32767.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
answer_help "$@"
[[ ${1:-} =~ ^[0-9]{1,9}$ ]] || { usage >&2; exit 2; }
shuf --repeat --input-range 0-32767 --head-count "$1"
