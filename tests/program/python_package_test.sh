# The adapter for Python installs from a wheel and from a git URL, and the example for pytest fails with the explanation.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
python=$source_folder/build/venv/long/bin/python3
"$python" -c 'import setuptools, pip, pytest' 2>/dev/null && command -v git >/dev/null || exit 77

rm -rf repository wheels from-wheel from-git example
mkdir -p repository/adapters/python example
cp -R "$PYTHONPATH/pyproject.toml" "$PYTHONPATH/lockstep_adapter" "$PYTHONPATH/lockstep_pytest" repository/adapters/python
cp "$python_examples"/*.py "$python_examples"/*.json example
unset PYTHONPATH
step git -C repository init
step git -C repository add .
step git -C repository -c user.name=test -c user.email=test@example.invalid commit -m adapter

pip() { step "$python" -m pip "$@" --no-index --no-deps --no-build-isolation --no-cache-dir; }
pip wheel --wheel-dir wheels ./repository/adapters/python
pip install --target from-wheel wheels/lockstep_adapter-*.whl
pip install --target from-git "git+file://$PWD/repository#subdirectory=adapters/python"

version=$("$lockstep" --version)
for folder in from-wheel from-git; do
  export PYTHONPATH="$PWD/$folder"
  status 0 "$python" -c 'import importlib.metadata as m; print("lockstep", m.version("lockstep-adapter"))'
  says out "$version"
  status 0 "$python" -m pytest -VV
  says out lockstep_pytest/plugin.py
  runs_cleanly example/two-workers.json "$python example/redis_py_lock.py"
done

PATH=$(dirname "$lockstep"):$PATH
status 1 "$python" -m pytest example/test_lock.py
says out "breaks an obligation: expiry"
sed -i '/redis.pexpire/d; s/setnx(lease.name, token)/set(lease.name, token, nx=True, px=self.ttl_ms)/' example/setnx_expire.py
status 0 "$python" -m pytest example/test_lock.py
