# Included by the tests of the packages for pip and npm, after adapters_support.sh. None of them needs a registry.
# shellcheck disable=SC2034
tools=$source_folder/build/package-tools
unset LOCKSTEP_PROGRAM LOCKSTEP_CATALOGUE PYTHONPATH

needs_tools() {
  cmp -s "$source_folder/cmake/packages/requirements.txt" "$tools/requirements.txt" &&
    "$python" -c 'import pip, pytest' 2>/dev/null || exit 77
}

# Makes ./repository of the sources as they are, committed or not.
commit_sources() {
  rm -rf repository
  step git init repository
  step git -C repository --work-tree="$source_folder" add --all
  step git -C repository -c user.name=test -c user.email=test@example.invalid commit -m sources
}

# pip_install WHEEL: into a new ./venv, which also sees the packages of $python.
pip_install() {
  step "$python" -m venv --clear --without-pip venv
  site='import site; print(site.getsitepackages()[0])'
  "$python" -c "$site" >"$(venv/bin/python -c "$site")/tests.pth"
  step venv/bin/python -m pip install --no-index "$1"
}

# npm_install PACKAGE: into a new ./project.
npm_install() {
  rm -rf project
  mkdir -p project/node_modules/@sinonjs
  echo '{}' >project/package.json
  for name in @sinonjs/fake-timers @sinonjs/commons type-detect acorn import-meta-resolve; do
    cp -R "$node_examples/node_modules/$name" "project/node_modules/$name"
  done
  step npm install --prefix project --offline --no-audit --no-fund "$1"
  ln -s "$node_examples/node_modules/ioredis" project/node_modules/
}

npx_lockstep() { (cd project && npx --offline --no -- lockstep "$@"); }

# is_the_program COMMAND: it has a catalogue of its own, and the build's results and exit statuses.
is_the_program() {
  status 0 "$1" run redlock-pause-after-check --json
  says out /share/lockstep/scenarios/
  says out "$("$lockstep" run redlock-pause-after-check --json | grep -o '"digest":"[0-9a-f]*"')"
  status 2 "$1" run no-such-scenario
}
