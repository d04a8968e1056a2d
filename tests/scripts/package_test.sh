# cpack makes a Debian package whose programs work from where it is unpacked.
. "$(dirname "$0")/support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # gigabytes
command -v dpkg-shlibdeps >/dev/null && command -v file >/dev/null || exit 77
rm -rf package root
unset LOCKSTEP_CATALOGUE

step "$(dirname "$LOCKSTEP_CMAKE")/cpack" --config "$LOCKSTEP_BUILD/CPackConfig.cmake" -B "$PWD/package"
step dpkg-deb --extract package/lockstep_*.deb root
status 0 dpkg-deb --field package/lockstep_*.deb Depends
for needed in libc6 libstdc++6 liblua5.1-0 libfmt-dev nlohmann-json3-dev; do says out "$needed"; done

status 0 root/usr/bin/lockstep --version
says out "lockstep $(dpkg-deb --field package/lockstep_*.deb Version)"
status 0 root/usr/bin/lockstep run overrun --json
says out root/usr/share/lockstep/scenarios/
for path in bin/lockstep-bench include/lockstep/lockstep.hpp share/doc/lockstep/manual/library.md \
  share/lockstep/examples/cpp/main.cpp; do
  [ -f "root/usr/$path" ] || fail "the package lacks $path"
done
[ ! -d "$source_folder/adapters" ] || [ -d root/usr/share/lockstep/adapters ] || fail "the package lacks the adapters"
find root -name node_modules -o -name __pycache__ >litter
is_empty litter
if [ -x "$(dirname "$lockstep")/lockstep-viz" ]; then
  status 0 root/usr/bin/lockstep export overrun --out timeline.png
  says timeline.png PNG
fi
