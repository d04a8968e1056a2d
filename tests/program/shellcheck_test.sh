# The scripts are sound by shellcheck's rules; skipped where it is not installed.
. "$(dirname "$0")/support.sh"
command -v shellcheck >/dev/null || exit 77
shellcheck "$source_folder/lockstep" "$source_folder"/cmake/entry/*.sh "$source_folder/.ci/run" "$source_folder/.ci/lint" "$source_folder/.ci/adapters" \
  "$source_folder/.ci/fresh-system" "$source_folder/.ci/oracles" "$source_folder/.ci/as-user" "$source_folder/.ci/toolchain" "$source_folder/cmake/archive.sh" "$source_folder/cmake/venv.sh" "$source_folder"/cmake/packages/*.sh \
  "$source_folder/.ci/web" "$source_folder"/web/*.sh "$source_folder/adapters/go/pack.sh" "$source_folder/tests/released/record.sh" || fail "shellcheck found something"
shellcheck --shell=sh --exclude=SC1091,SC2154 --source-path="$here" "$here"/*_test.sh "$here/docs_support.sh" "$here/adapters_support.sh" \
  "$here/packages_support.sh" "$here/counting_servers.sh" || fail "shellcheck found something"
