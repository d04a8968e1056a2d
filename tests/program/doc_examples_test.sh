# The commands in the documentation's console blocks work, and print what is quoted. CONTRIBUTING.md has the convention.
# Usage, in an empty folder: doc_examples_test.sh PROGRAM SOURCE_FOLDER [PAGE...]
. "$(dirname "$0")/support.sh"
. "$here/docs_support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # thousands of runs
shift 2
unset COLUMNS
export LOCKSTEP_CATALOGUE=scenarios # keeps absolute paths out of the output
commands=0
failures=0

# Runs the pending command, and prints as much of its output as ./quoted shows.
run_example() {
  [ -n "$example" ] || return 0
  commands=$((commands + 1))
  expected=0
  case $example in *'# exit '*) expected=${example##*'# exit '} ;; esac
  found=0
  (cd scratch && sh -ec "$example") >out 2>&1 </dev/null || found=$?
  if [ "$found" != "$expected" ]; then
    echo "$page: exit status $found, expected $expected: $example" >&2
    tail -n 20 out >&2
    failures=$((failures + 1))
    cat quoted
  elif [ "$(wc -l <quoted)" -gt 1 ] && [ "$(head -n 1 quoted)" = ... ]; then
    echo ...
    tr -d '\r' <out | awk '$0 == "" { seen++; next } seen == 1'
    echo ...
  elif [ "$(tail -n 1 quoted)" = ... ]; then
    tr -d '\r' <out | awk -v gaps="$(grep -c '^$' quoted)" '$0 == "" { seen++ } seen <= gaps + 0'
    echo ...
  elif [ -s quoted ]; then
    tr -d '\r' <out
  fi
  example=
}

# Copies a page from standard input, with actual output instead of the quoted one.
render() {
  block=
  example=
  while IFS= read -r line || [ -n "$line" ]; do
    case $block:$line in
      ':```console') block=console ;;
      ':```'*' file='*)
        block=input
        file=scratch/${line##* file=}
        : >"$file"
        ;;
      *:'```')
        run_example
        block=
        ;;
      'console:$ '*)
        run_example
        example=${line#??}
        : >quoted
        ;;
      console:*)
        [ -n "$example" ] || fail "$page: a console block must begin with a command: $line"
        printf '%s\n' "$line" >>quoted
        continue
        ;;
      input:*) printf '%s\n' "$line" >>"$file" ;;
    esac
    printf '%s\n' "$line"
  done
  [ -z "$block" ] || fail "$page: a code block is not closed"
}

selected=${*:-$(pages)}
for page in $selected; do
  grep -q '^```console$' "$source_folder/$page" || continue
  # A quick run leaves out the pages that search, unless they are named.
  if is_quick && [ $# -eq 0 ] && grep -Eq '^\$ .*lockstep (choose|course|explain|explore|matrix|compare)' "$source_folder/$page"; then
    continue
  fi
  rm -rf scratch
  mkdir scratch
  ln -s "$lockstep" scratch/lockstep
  ln -s "$source_folder/experiments" scratch/experiments
  cp -R "$source_folder/scenarios" "$source_folder/assignments" "$source_folder/courses" scratch/
  mkdir scratch/docs && cp -R "$source_folder/docs/examples" scratch/docs/
  render <"$source_folder/$page" >rendered
  settle "$page" rendered || failures=$((failures + 1))
done
[ "$commands" -gt 0 ] || fail "found no command"
[ "$failures" -eq 0 ] || fail "problems in the documentation's examples: $failures"
echo "$commands commands"
