# From a git URL, pip compiles the program at once, and npm on first use.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
. "$here/packages_support.sh"
needs_python
needs_node
needs_tools
not_under_sanitizers
command -v git >/dev/null && ! command -v lockstep >/dev/null || exit 77
rm -rf wheels cache
commit_sources

step "$tools/bin/pip" wheel --no-index --no-deps --no-build-isolation --wheel-dir wheels "git+file://$PWD/repository"
pip_install wheels/*.whl
is_the_program venv/bin/lockstep

if command -v ccache >/dev/null; then CCACHE_DIR=$(ccache --get-config cache_dir); fi
export CCACHE_DIR XDG_CACHE_HOME="$PWD/cache"
npm_install "git+file://$PWD/repository"
npx_lockstep --version >first 2>&1 &
npx_lockstep --version >second 2>&1 || fail "$(cat second)"
wait $! || fail "$(cat first)"
[ "$(cat first second | grep -c 'compiling the program')" -eq 1 ] || fail "expected one of two first uses to compile"

npm_install "git+file://$PWD/repository"
status 0 npx_lockstep --version
is_empty err
is_the_program npx_lockstep
