# Output that the documentation shows as Markdown is what the programs print: the README's answer and the
# viewer's keys. LOCKSTEP_UPDATE_DOCS=1 rewrites it. Output in code blocks is the subject of doc_examples_test.sh.
. "$(dirname "$0")/support.sh"
. "$here/docs_support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # thousands of runs of two minutes each

says "$source_folder/README.md" "./lockstep choose --ttl 30s --takes 2s..40s --jobs 20/min"
"$lockstep" choose --ttl 30s --takes 2s..40s --jobs 20/min >report
sed '/^$/Q; s/^/> /' report >out
answer_in() { sed -n 's/^> //p' "$1" | tr '\n' ' '; } # however it is wrapped
[ "$(answer_in out)" = "$(answer_in "$source_folder/README.md")" ] || paragraph README.md '^> '

if [ -x "$lockstep-viz" ]; then table docs/reference/viewer-keys.md keys "$lockstep-viz" --key-table; fi
