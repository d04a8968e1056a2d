# The style of every file that .ci/lint-exempt.txt does not list. Apply it with `.ci/lint --fix`.
BasedOnStyle: Google
Standard: Latest
ColumnLimit: 120
DerivePointerAlignment: false
IncludeBlocks: Preserve
