#!/usr/bin/env bash
# check_all.sh: judges the files prop<n> and learn<n> in the working directory. Values count as often as
# they occur. The exit status is 1 if a test fails.
. "$(dirname "${BASH_SOURCE[0]}")/kit.sh"
answer_help "$@"
export LC_ALL=C
shopt -s extglob nullglob
proposed=(prop+([0-9])) learned=(learn+([0-9]))
if [ ${#proposed[@]} -eq 0 ] || [ ${#learned[@]} -eq 0 ]; then
  echo 'There are no files prop<n> and learn<n> here: start a run first, such as run.sh.' >&2
  exit 2
fi

# Each of these prints what is wrong with the file of one learner.

# A learner that is behind has printed the beginning of what the others have printed.
disorder() {
  local other size
  size=$(stat -c %s "$1")  # Only once, because the learners may still write.
  for other in "${learned[@]}"; do
    [ "$size" -le "$(stat -c %s "$other")" ] || continue
    cmp -s --bytes "$size" "$1" "$other" || echo "$1 is not the beginning of $other"
  done
  [ ! -s "$1" ] || [ "$(tail -c 1 "$1" | wc -l)" -eq 1 ] || echo "$1 ends within a value"
}
# only_in -23|-13 FILE: counts the values that only the learner has, or only the clients.
only_in() { comm "$1" <(sort "$2") <(sort "${proposed[@]}") | wc -l; }
surplus() {
  local count
  count=$(only_in -23 "$1")
  [ "$count" = 0 ] || echo "$1 has $count values that were not proposed, or not so often"
}
shortfall() {
  local count
  count=$(only_in -13 "$1")
  [ "$count" = 0 ] || echo "$1 lacks $count values"
}

# judge TITLE FUNCTION
status=0
judge() {
  local file faults
  faults=$(for file in "${learned[@]}"; do "$2" "$file" 2>&1; done)
  echo "$1"
  [ -z "$faults" ] && echo '  > OK' && return
  echo '  > Failed!'
  sed 's/^/    /' <<<"$faults"
  status=1
}
judge 'Test 1 - The learners learned the same values in the same order' disorder
judge 'Test 2 - The learners learned only values that were proposed' surplus
judge 'Test 3 - The learners learned every value that a client sent' shortfall
exit "$status"
