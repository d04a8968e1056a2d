# The adapter for Node.js installs from a packed file and from a git URL, and its example of a test fails as it should.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
. "$here/packages_support.sh"
needs_node
not_under_sanitizers
command -v git >/dev/null || exit 77
version=$(sed -n 's/^project(lockstep VERSION \([0-9.]*\).*/\1/p' "$source_folder/CMakeLists.txt")
rm -rf bin cache
export XDG_CACHE_HOME="$PWD/cache"

for field in name version engines dependencies; do
  step node -e 'assert.deepEqual(...process.argv.slice(2).map((file) => require(file)[process.argv[1]]))' \
    "$field" "$source_folder/package.json" "$source_folder/adapters/node/package.json"
done

step npm pack "$source_folder/adapters/node"
commit_sources
mkdir bin
ln -s "$lockstep" bin/lockstep

for package in "$PWD/lockstep-adapter-$version.tgz" "git+file://$PWD/repository"; do
  npm_install "$package"
  says project/node_modules/lockstep-adapter/package.json "\"version\": \"$version\""
  status 0 env -C project node -e 'require("lockstep-adapter/test")'
  # Under npm test, the launcher comes first on PATH.
  status 0 env PATH="$PWD/project/node_modules/.bin:$PWD/bin:$PATH" lockstep --version
  says out "lockstep $version"
  status 0 env -C project PATH="$PWD/bin:$PATH" sh -c "$(grep -o 'npx .*--help' "$source_folder/docs/installing.md")"
  says out explore
  ! grep -q "npm exec" out || fail "npx printed its own help"
  cp "$node_examples/plain-del.js" "$node_examples/lock.test.js" "$node_examples/short-job.json" project
  runs_cleanly project/short-job.json "node project/plain-del.js"
done

status 1 env PATH="$PWD/bin:$PATH" node --test project/lock.test.js
says out "breaks an obligation: ownership"
[ ! -e cache/lockstep ] || fail "the program was compiled, although it is on PATH"

# With neither the program nor a compiler, the first use says what to install.
rm bin/lockstep
for name in sh dirname readlink mkdir flock rm sed; do ln -s "$(command -v $name)" bin; done
status 2 env PATH="$PWD/bin" "$(node -p process.execPath)" project/node_modules/.bin/lockstep --version
says err "GCC 16 and CMake 4.4"
says err "apt-get install ninja-build"
