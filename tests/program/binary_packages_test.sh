# The wheel and the npm package, packed from this build, bring the program and its libraries.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
. "$here/packages_support.sh"
needs_python
needs_node
needs_tools
not_under_sanitizers
version=$("$lockstep" --version | cut -d ' ' -f 2)
rm -rf packed other

step "$source_folder/cmake/packages/pack.sh" packed "$LOCKSTEP_BUILD"
pip_install packed/lockstep_adapter-"$version"-py3-none-manylinux*.whl
npm_install ./packed/lockstep-adapter-"$version"-linux-*.tgz
is_the_program venv/bin/lockstep
is_the_program npx_lockstep

found_by_python() { env "$@" venv/bin/python -c 'from lockstep_pytest.program import *; print(find_program())'; }
found_by_node() { env "$@" node -p 'require("./project/node_modules/lockstep-adapter/src/program").findProgram()'; }
mkdir other
ln -s "$lockstep" other/lockstep
for finder in found_by_python found_by_node; do
  status 0 $finder LOCKSTEP_PROGRAM=other/lockstep
  says out "$PWD/other/lockstep"
  status 1 $finder LOCKSTEP_PROGRAM=absent
  says err "LOCKSTEP_PROGRAM is absent"

  own=$($finder PATH="$PWD/other:$PATH")
  step ls "${own%/bin/*}"/lib*/lockstep/lockstep-clock.so
  for file in python/lockstep_pytest/plugin.py node/test.js node/bin/lockstep.js; do
    step ls "${own%/bin/*}/share/lockstep/adapters/$file"
  done
  if ldd "$own" | grep -F '=>' | grep -vF "=> $PWD/" | grep -Ev 'lib(c|m|dl|rt|pthread|z|stdc\+\+|gcc_s)\.so'; then
    fail "$own needs these libraries of the system"
  fi
done
for licence in libcsv3 libcli11-dev LGPL-2.1 Apache-2.0; do
  step ls venv/lib/*/site-packages/lockstep_adapter-*/licenses/$licence \
    project/node_modules/lockstep-adapter/program/share/doc/lockstep/licences/$licence
done

status 0 venv/bin/python -m pytest -VV
says out lockstep_pytest/plugin.py
status 0 env -C project node -e 'require("lockstep-adapter/test")'

# Ctrl-C reaches the launcher and the program, and must count once.
for launcher in venv/bin/lockstep project/node_modules/.bin/lockstep; do
  rm -f journal
  status 130 "$python" -c '
import os, signal, subprocess, sys, time
child = subprocess.Popen(sys.argv[1:], start_new_session=True)
while child.poll() is None and not os.path.exists("journal"):
    time.sleep(0.05)
os.killpg(child.pid, signal.SIGINT)
sys.exit(child.wait())' $launcher sweep gc-pauses --runs 10000000 --jobs 1 --journal journal
  says err "run the same command to resume"
done
