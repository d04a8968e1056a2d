# Output that the documentation shows as Markdown is what the programs print: the README's answer, the matrix and the
# viewer's keys. LOCKSTEP_UPDATE_DOCS=1 rewrites it. Output in code blocks is the subject of doc_examples_test.sh.
. "$(dirname "$0")/support.sh"
. "$here/docs_support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # thousands of runs of two minutes each

# paragraph PAGE PATTERN: from its first line that matches to the next empty one, the page has the text of ./out.
paragraph() {
  awk -v pattern="$2" '
    !found && $0 ~ pattern { found = skip = 1; while ((getline line <"out") > 0) print line }
    $0 == "" { skip = 0 }
    !skip
    END { exit !found }' "$source_folder/$1" >rendered || fail "expected in $1: $2"
  settle "$1" rendered
}

# table PAGE MARK COMMAND...
table() {
  page=$1
  mark="<!-- $2 -->"
  shift 2
  echo "$mark" >out
  "$@" >>out
  paragraph "$page" "$mark"
}

says "$source_folder/README.md" "./lockstep choose --ttl 30s --takes 2s..40s --jobs 20/min"
"$lockstep" choose --ttl 30s --takes 2s..40s --jobs 20/min >report
sed '/^$/Q; s/^/> /' report >out
answer_in() { sed -n 's/^> //p' "$1" | tr '\n' ' '; } # however it is wrapped
[ "$(answer_in out)" = "$(answer_in "$source_folder/README.md")" ] || paragraph README.md '^> '

table docs/which-lock-breaks.md matrix "$lockstep" matrix --markdown
if [ -x "$lockstep-viz" ]; then table docs/reference/viewer-keys.md keys "$lockstep-viz" --key-table; fi
