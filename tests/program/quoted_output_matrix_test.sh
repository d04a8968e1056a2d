# The matrix in README.md, and its first ten locks in the manual, are what the program prints.
# LOCKSTEP_UPDATE_DOCS=1 rewrites them.
. "$(dirname "$0")/support.sh"
. "$here/docs_support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # a search for every cell

"$lockstep" matrix --markdown >whole
table tests/program/README.md matrix cat whole
table docs/explanation/which-lock-breaks.md matrix head -n 12 whole # two lines are the header
