#!/bin/sh
# Runs Maven with the given arguments, in the root of the checkout. Prints only a line for each module that begins, and errors.
set -u

# The last line carries Maven's status through the pipe.
{
  ./mvnw -B -ntp "$@" 2>&1
  printf '\nMaven exited with %s\n' "$?"
} | while IFS= read -r line; do
  case $line in
  '[INFO] Building '*' ['*/*']')
    name=${line#'[INFO] Building '}
    printf '  [%s %s\n' "${line##*[}" "${name%% [0-9]*}"
    ;;
  '' | '[INFO]'* | '[WARNING]'*) ;;
  'Maven exited with '*) exit "${line##* }" ;;
  *) printf '%s\n' "$line" ;;
  esac
done >&2
