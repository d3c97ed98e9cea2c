# Sourced, never run: how the scripts build, and show how far they are.
# shellcheck shell=bash

export NINJA_STATUS='[%f/%t] '

# synod_show_progress [--only]: copies the output of a build. Ninja's lines of progress get the time since the start:
# on a terminal each replaces the one before, and in a log each has its own line. The last one is repeated while a
# large source compiles. A build with nothing to do prints nothing. With --only, all other lines are left out.
# shellcheck disable=SC2120  # Other scripts give the flag.
synod_show_progress() {
  local line status begun='' progress='' began=$SECONDS patience=30 clear='' format='%s\n'
  [ "${1:-}" = --only ] || progress='the first sources'  # Ninja reports only what has ended.
  [ -t 1 ] && patience=1 clear=$'\r\033[K' format=$'\r\033[K\033[?7l%s\033[?7h'
  while true; do
    IFS= read -r -t "$patience" line
    status=$? line=$begun$line begun=''
    if [ "$status" -gt 128 ]; then
      begun=$line
    elif [ "$status" -ne 0 ] && [ -z "$line" ]; then
      break
    elif [[ $line == *'Re-checking globbed directories'* || $line == 'ninja: no work to do.' ]]; then
      continue
    elif [[ $line =~ ^(\[[0-9]+/[0-9]+\]).*(Building|Linking|Generating).*[\ /]([^\ /]+)\.dir/ ||
      $line =~ ^(\[[0-9]+/[0-9]+\])(.*)[\ /]([^\ /]+)$ ]]; then
      progress="${BASH_REMATCH[1]} ${BASH_REMATCH[3]}"
    else
      [ "${1:-}" = --only ] || printf '%s%s\n' "$clear" "$line"
      continue
    fi
    # shellcheck disable=SC2059  # The format is one of the two above.
    [ -z "$progress" ] || printf "$format" "$(printf 'building, %d:%02d %s' $(((SECONDS - began) / 60)) \
      $(((SECONDS - began) % 60)) "$progress")"
  done
  printf '%s' "$clear"
}

# synod_compile FOLDER [TARGET…]: builds in a configured folder, and shows the progress. It leaves build.log there.
synod_compile() {
  cmake --build "$1" --parallel "${SYNOD_JOBS:-$(nproc)}" -- "${@:2}" </dev/null 2>&1 | tee "$1/build.log" |
    synod_show_progress
  return "${PIPESTATUS[0]}"
}

# synod_refuse_warnings FOLDER: fails if its build.log has a warning. ccache may have an object from a build without
# -Werror, and then only repeats the warnings.
synod_refuse_warnings() {
  grep -qE ':[0-9]+: warning: ' "$1/build.log" || return 0
  sed -n 's/.*:[0-9]*: warning: /error: a warning from the cache: /p' "$1/build.log"
  ninja -C "$1" -t clean >/dev/null  # Otherwise the next build would not see them.
  return 1
}

# synod_lock FOLDER: waits until no other script builds there. Close descriptor 9 to let the next one in.
synod_lock() {
  mkdir -p "$1" && exec 9>"$1/build.lock" || return 1
  flock --nonblock 9 || { echo "waiting for another build in $1" && flock 9 && echo 'it has ended'; }
}
