# The archive runs in a root that holds nothing else but the C and C++ runtimes.
. "$(dirname "$0")/support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac
command -v patchelf >/dev/null && command -v dpkg >/dev/null || exit 77
as_root=
[ "$(id -u)" -eq 0 ] || as_root='unshare --map-root-user'
$as_root chroot / true 2>/dev/null || exit 77
rm -rf root packed
unset LOCKSTEP_CATALOGUE

step "$source_folder/cmake/archive.sh" "$LOCKSTEP_BUILD" packed
mkdir -p "root/any where" root/tmp
tar -xzf packed/lockstep-*.tar.gz -C "root/any where" --strip-components 1
ldd "$lockstep" | grep -Eo '/[^ ]*/(ld-linux[^ /]*|lib(c|m|dl|rt|pthread|util|resolv))\.so[^ ]*' | while read -r path; do
  cp -L --parents "$path" root
done
# The distribution's C++ runtime, and not the compiler's, which may be newer.
libraries=root$(dirname "$(ldd "$lockstep" | grep -o '/[^ ]*/libc\.so[^ ]*')")
cp -L "$(dpkg -L libstdc++6 | grep -E '/libstdc\+\+\.so\.6\.[0-9.]*$')" "$libraries/libstdc++.so.6"
cp -L "$(dpkg -L libgcc-s1 | grep '/libgcc_s\.so\.1$')" "$libraries"
# The loader finds the program's folder by this link of /proc.
mkdir -p root/proc/self
ln -s "/any where/bin/lockstep" root/proc/self/exe
inside() { $as_root chroot root "/any where/bin/lockstep" "$@"; }

status 0 inside run redlock-pause-after-check --json
says out '"file":"any where/share/lockstep/scenarios/'
says out "$("$lockstep" run redlock-pause-after-check --json | grep -o '"digest":"[0-9a-f]*"')"
status 0 inside check courses/locks/puzzles/get-then-del.json
status 0 inside choose --ttl 30s --takes 2s..40s --jobs 20/min
says out "Raise the TTL"
status 1 inside explore "/any where/share/lockstep/examples/lua/set-nx-px.lua" --against none --first
