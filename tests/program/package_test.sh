# cpack makes three Debian packages. The main one works by itself from where it is unpacked, and needs nothing of a developer's.
. "$(dirname "$0")/support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # gigabytes
command -v dpkg-shlibdeps >/dev/null && command -v file >/dev/null || exit 77
rm -rf package root
unset LOCKSTEP_CATALOGUE

has() { for path in "$@"; do [ -f "root/usr/$path" ] || fail "the packages lack $path"; done; }

step "$(dirname "$LOCKSTEP_CMAKE")/cpack" --config "$LOCKSTEP_BUILD/CPackConfig.cmake" -B "$PWD/package"
version=$(dpkg-deb --field package/lockstep_*.deb Version)
for package in package/*.deb; do dpkg-deb --fsys-tarfile "$package" | tar -t; done | grep -v '/$' | sort | uniq -d >twice
is_empty twice

step dpkg-deb --extract package/lockstep_*.deb root
status 0 dpkg-deb --field package/lockstep_*.deb Depends Recommends
for needed in libc6 libfmt liblua5.1-0; do says out "$needed"; done
if readelf -d root/usr/bin/* | grep -E 'libstdc\+\+|R(UN)?PATH'; then fail "a program needs the compiler's own libraries"; fi
if grep -E -- '-dev|cmake|g\+\+|pkg-config' out; then fail "the main package needs development packages"; fi
{
  find root/usr/* -maxdepth 0 ! -name bin ! -name lib ! -name share
  find root/usr/lib -type f ! -name 'lockstep-*.so'
  find root/usr/bin -type f ! -name lockstep ! -name lockstep-viz ! -name lockstep-real
  find root -name node_modules -o -name __pycache__ -o -name pyvenv.cfg
} >litter
is_empty litter
[ -n "$(find root/usr/lib -name lockstep-clock.so)" ] || fail "the package lacks the clock shim of confirm"
has bin/lockstep-real share/doc/lockstep/manual/guides/library.md share/lockstep/examples/cpp/main.cpp share/man/man1/lockstep.1.gz \
  share/bash-completion/completions/lockstep share/zsh/vendor-completions/_lockstep share/lockstep/examples/node/.npmrc \
  share/lockstep/adapters/node/package.json share/lockstep/adapters/python/pyproject.toml share/lockstep/adapters/go/go.mod

status 0 root/usr/bin/lockstep --version
says out "lockstep $version"
status 0 root/usr/bin/lockstep run overrun --json
says out root/usr/share/lockstep/scenarios/
if [ -x "$(dirname "$lockstep")/lockstep-viz" ]; then
  status 0 root/usr/bin/lockstep export overrun --out timeline.png
  says timeline.png PNG
fi

step dpkg-deb --extract package/lockstep-tests_*.deb root
has bin/lockstep-bench bin/redis-conformance
status 0 root/usr/bin/conformance redis "$source_folder/tests/redis-corpus/strings.jsonl"

step dpkg-deb --extract package/liblockstep-dev_*.deb root
status 0 dpkg-deb --field package/liblockstep-dev_*.deb Depends
for needed in "lockstep (= $version)" libfmt-dev nlohmann-json3-dev; do says out "$needed"; done
has include/lockstep/lockstep.hpp include/lockstep/sim/lock/lock.hpp
# CMake checks that every imported file exists. install_test.sh also compiles and links.
rm -rf consumer
step "$LOCKSTEP_CMAKE" -S "$here/consumer" -B consumer -DCMAKE_PREFIX_PATH="$PWD/root/usr"
