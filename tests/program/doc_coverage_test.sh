# The hand-written reference pages name every command, lock, check, JSON field and event kind that the program has.
. "$(dirname "$0")/support.sh"

# covers PAGE AT_LEAST: the page has each name on standard input at the start of a code span.
covers() {
  sort -u >names
  [ "$(wc -l <names)" -ge "$2" ] || echo "$1: expected at least $2 names to look for"
  while IFS= read -r name; do
    grep -q "\`${name}[\` ]" "$source_folder/$1" || echo "$1 does not mention $name"
  done <names
}
keys() { grep -o '"[a-z0-9_]*":' | tr -d '":'; }

# The values of the schema's enum that contains this one.
enum_with() {
  "$lockstep" schema | tr -d ' \n' | grep -o '"enum":\[[^]]*' | grep -F "\"$1\"" | sed 's/.*\[//' | tr -d '"' | tr , '\n'
}

{
  "$lockstep" --help | sed -n '/^Subcommands/,/^$/s/^  \([a-z][a-z-]*\) .*/\1/p' | covers docs/reference/command-line.md 10
  "$lockstep" run overrun --json | sed -E 's/"[a-z_]*":\{("status")/\1/g; s/("(numbers|violations)":)\{[^}]*\}/\1/g' | keys | covers docs/reference/output.md 30
  "$lockstep" export fencing --format jsonl | keys | covers sim/trace/README.md 25
  enum_with message_sent | covers sim/trace/README.md 80
  "$lockstep" schema | tr -d ' \n' | grep -o '"const":"setnx",[^]]*' | grep -o '"const":"[^"]*' | cut -d '"' -f 4 |
    covers docs/explanation/locks.md 40
  "$lockstep" run overrun --json | sed 's/.*"violations":{//; s/}.*//' | keys | covers docs/explanation/checks.md 13
  "$lockstep" list algorithms --json | grep -o '"version":"[^"]*' | cut -d '"' -f 4 | sort -u | while IFS= read -r version; do
    grep -qF "| $version |" "$source_folder/docs/explanation/locks.md" || echo "docs/explanation/locks.md does not mention $version"
  done
} >problems
is_empty problems
