#!/usr/bin/env bash
# precompile.sh COMPILER ARGUMENT…: runs the command. If it precompiles headers, this also writes OUTPUT.sum, a
# digest of the flags and of all files read. ccache hashes that instead of the output, which names its folder.
set -uo pipefail
output='' dependencies='' before=''
for word; do
  [ "$before" = -o ] && output=$word
  [ "$before" = -MF ] && dependencies=$word
  before=$word
done
[[ $output == *.pch ]] || exec "$@"

rm -f "$output.sum"
"$@" || exit
causes() {
  "$1" --version && printf '%s\n' "$@" | grep -v / &&
    sed -e '1s/^[^:]*://' -e 's/\\$//' "$dependencies" | xargs cat
}
# Without the digest, ccache only finds less.
causes "$@" | sha256sum >"$output.sum" || rm -f "$output.sum"
