#!/bin/sh
# Usage: web/build.sh LOCKSTEP [FOLDER] [--course COURSE]...
#
# Builds the viewer and the courses as a static site in FOLDER (build/web/site). LOCKSTEP is the native program, which reads
# the courses; without --course, they are those in courses/. `./lockstep web` installs the Debian packages and calls this.
set -eu
root=$(dirname "$(dirname "$(readlink -f -- "$0")")")
work=$root/build/web
lockstep=$1
shift

say() { printf 'lockstep: %s\n' "$*" >&2; }
stop() {
  say "$*"
  exit 2
}

site='' previous=''
for argument in "$@"; do
  shift
  case $previous:$argument in
    --course:*) set -- "$@" "$argument" ;;
    *:--course) ;;
    *:-*) stop "unknown option $argument" ;;
    *) if [ -z "$site" ]; then site=$argument; else stop "usage: ./lockstep web [FOLDER] [--course COURSE]..."; fi ;;
  esac
  previous=$argument
done
[ "$previous" != --course ] || stop "--course needs a course's folder"
[ $# -gt 0 ] || set -- "$root"/courses/*/
site=${site:-$work/site}
for course in "$@"; do "$lockstep" course --json -- "$course" >/dev/null; done

[ ! -e "$site" ] || [ -f "$site/lockstep.wasm" ] || [ -z "$(ls -A "$site")" ] ||
  stop "$site holds other files; name a new folder, or that of an earlier build"

# The conda-forge package of Emscripten pins a Binaryen that is too old for it, hence the second prefix.
if ! emcc -dumpversion 2>/dev/null | grep -q '^[4-9]\.'; then
  toolchain=${LOCKSTEP_WEB_TOOLCHAIN:-$work/toolchain}
  if [ ! -x "$toolchain/emscripten/bin/emcc" ] || [ ! -x "$toolchain/binaryen/bin/wasm-opt" ]; then
    command -v micromamba >/dev/null ||
      stop "the web build needs Emscripten 4 (emcc) on PATH, or micromamba to install it from conda-forge"
    say "installing Emscripten from conda-forge in $toolchain (a download of 0.5 GB)"
    micromamba create -q -y -p "$toolchain/emscripten" --override-channels -c conda-forge emscripten=4.0.9 >&2
    micromamba create -q -y -p "$toolchain/binaryen" --override-channels -c conda-forge binaryen=121 >&2
  fi
  export PATH="$toolchain/emscripten/bin:$PATH" EM_BINARYEN_ROOT="$toolchain/binaryen"
fi

"$root/cmake/fetch-sources.sh" "$work/sources" || stop "could not fetch the libraries' Debian source packages"

say "compiling for WebAssembly; the first time takes several minutes"
if command -v ccache >/dev/null; then export EM_COMPILER_WRAPPER=ccache CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros; fi
[ -f "$work/cmake/build.ninja" ] ||
  emcmake cmake -S "$root" -B "$work/cmake" -G Ninja -DCMAKE_BUILD_TYPE=Release -DCMAKE_UNITY_BUILD=ON \
    -DLOCKSTEP_TESTS=OFF -DLOCKSTEP_MPI=OFF -DLOCKSTEP_CROSS_SOURCES="$work/sources" >&2 || stop "cmake failed"
cmake --build "$work/cmake" --target lockstep-web >&2 || stop "the build failed"

mkdir -p "$site"
for kind in wasm js data; do cp "$work/cmake/page/lockstep.$kind" "$site"; done
cp "$root"/web/site/*.html "$root"/web/site/*.css "$root"/web/site/*.js "$site"
(cd /usr/share/javascript/codemirror && cat lib/codemirror.js mode/lua/lua.js addon/edit/matchbrackets.js) >"$site/codemirror.js"
cp /usr/share/javascript/codemirror/lib/codemirror.css "$site"
node "$root/web/course-pages.js" "$lockstep" "$site" "$@"
mkdir -p "$site/licences"
emscripten=$(em-config EMSCRIPTEN_ROOT)
cat "$emscripten/LICENSE" "$emscripten/system/lib/libc/musl/COPYRIGHT" "$emscripten/system/lib/libcxx/LICENSE.TXT" >"$site/licences/emscripten"
"$root/cmake/notices.sh" "$site/licences" libimgui-dev libstb-dev liblua5.1-0-dev libcsv-dev zlib1g-dev libfmt-dev \
  libjs-codemirror fonts-inter fonts-jetbrains-mono fonts-dejavu-core
tar -C "$work/sources" -czf "$site/licences/libcsv-source.tar.gz" libcsv
(cd "$site" && cat "$root/cmake/notices.txt" && ls licences/*) >"$site/licences.txt"
echo "The site is in $site. To try it: python3 -m http.server --bind 127.0.0.1 --directory $site"
