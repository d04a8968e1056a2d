# Part of ./lockstep: finds the tools and libraries, and installs those that are missing.
# shellcheck shell=sh disable=SC2154,SC2034 # the parts of ./lockstep share their variables

packages='ninja-build binutils libboost-graph-dev nlohmann-json3-dev libcli11-dev libfmt-dev libcsv-dev pkg-config liblua5.1-0-dev zlib1g-dev libzip-dev'
viewer_packages='libimgui-dev libstb-dev libhpdf-dev libglfw3-dev libgl-dev libgl1-mesa-dri fonts-inter fonts-jetbrains-mono fonts-dejavu-core'
test_packages='libegl-dev xvfb xdotool x11-xkb-utils x11-utils openbox'
windows_packages='g++-mingw-w64-x86-64-posix libz-mingw-w64-dev librsvg2-bin icoutils dpkg-dev bzip2 xz-utils'
backports=bookworm-backports
without_root='Without apt-get or root, use conda-forge: conda env create -f environment.yml && conda activate lockstep'

# One that was made from environment.yml, and not, say, the base environment.
is_conda_environment() { [ -d "$1/conda-meta" ] && [ -x "$1/bin/c++" ] && [ -x "$1/bin/cmake" ] && [ -d "$1/include/CLI" ]; }

# A tree keeps its conda environment, also in a shell that has not activated it.
configured_in=$(sed -n 's|^CMAKE_COMMAND:INTERNAL=\(.*\)/bin/cmake$|\1|p' "$build/CMakeCache.txt" 2>/dev/null || true)
conda=
for prefix in "$configured_in" "${CONDA_PREFIX:-}"; do
  if is_conda_environment "$prefix"; then conda=$(readlink -f -- "$prefix"); fi
done
[ -z "$configured_in" ] || [ ! -d "$configured_in" ] || configured_in=$(readlink -f -- "$configured_in")
[ -z "$conda" ] || export CONDA_PREFIX="$conda" PATH="$PATH:$conda/bin"

use_conda_tools() { [ -z "$conda" ] || export PATH="$conda/bin:$PATH" CC="$conda/bin/cc" CXX="$conda/bin/c++"; }
uses_apt() { [ -z "$conda" ] && has dpkg-query && has apt-get; }

as_root() {
  if [ "$(id -u)" -eq 0 ]; then
    "$@"
  elif has sudo; then
    sudo "$@"
  else
    stop "this needs root, and there is no sudo. As root: $*
$without_root"
  fi
}

missing_of() {
  for package in "$@"; do
    [ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || printf ' %s' "$package"
  done
}

# Asks only where somebody can answer.
confirm() {
  say "$1"
  if [ "${LOCKSTEP_YES:-}" = 1 ] || [ ! -t 0 ]; then return 0; fi
  printf 'lockstep: go on? [Y/n] ' >&2
  read -r answer || answer=n
  case $answer in
    '' | [Yy]*) ;;
    *) stop "nothing was installed" ;;
  esac
}

apt_get() { as_root env DEBIAN_FRONTEND=noninteractive apt-get -q "$@" >&2; }

# A list that cannot be refreshed need not be one of those that are needed.
refresh_lists() { apt_get update || say "apt-get update had problems; going on with what is there"; }

install_missing() {
  missing=$(missing_of "$@")
  [ -n "$missing" ] || return 0
  [ "$(id -u)" -eq 0 ] || has sudo || stop "packages are missing, and there is no sudo. As root: apt-get install$missing
$without_root"
  confirm "missing packages:$missing (installing with apt-get)"
  refresh_lists
  # shellcheck disable=SC2086 # a list of words
  apt_get install -y --no-install-recommends $missing || stop "apt-get could not install:$missing
$without_root"
  rm -f "$build/build.ninja" # so that cmake looks for them
}

# Debian's own are too old. The presets name the least CMake, and CMakeLists.txt checks the compiler.
need_toolchain() {
  (use_conda_tools && cd "$root" && cmake --list-presets) >/dev/null 2>&1 ||
    stop "this needs GCC 16 and CMake 4.4 on PATH, and that CMake is not there.
conda-forge has both, and all else: conda env create -f environment.yml && conda activate lockstep"
}

# need_packages [MORE]
need_packages() {
  need_toolchain
  if uses_apt; then
    # shellcheck disable=SC2086 # lists of words
    install_missing $packages ${1:-}
  elif ! has ninja; then
    stop "this system has no apt-get. Please install what Debian calls: $packages
$without_root"
  fi
}

catch2_is_3() { dpkg --compare-versions "$1" ge 3; }

# Catch2 3 is in Debian from 13 on and in Ubuntu from 23.04 on; Debian 12 has it in backports, a suite on the same
# mirror as the release itself, which is added here (in a file of its own) only when the tests need it.
need_catch2() {
  uses_apt || return 0
  installed=$(dpkg-query -W -f='${Version}' libcatch2-dev 2>/dev/null || true)
  if [ -n "$installed" ] && catch2_is_3 "$installed"; then return 0; fi
  confirm "the tests need Catch2 3 (installing libcatch2-dev with apt-get)"
  refresh_lists
  candidate=$(LC_ALL=C apt-cache policy libcatch2-dev | sed -n 's/^ *Candidate: *//p')
  if [ -n "$candidate" ] && [ "$candidate" != '(none)' ] && catch2_is_3 "$candidate"; then
    apt_get install -y --no-install-recommends libcatch2-dev || stop "apt-get could not install libcatch2-dev"
    return 0
  fi
  grep -qs '^VERSION_CODENAME=bookworm' /etc/os-release ||
    stop "this release has no libcatch2-dev of version 3; install Catch2 3 by other means and use cmake --preset release"
  apt-cache madison libcatch2-dev 2>/dev/null | grep -q "$backports" || add_backports
  apt_get install -y --no-install-recommends -t "$backports" libcatch2-dev ||
    stop "apt-get could not install libcatch2-dev from $backports"
}

add_backports() {
  set --
  for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
    if [ -f "$file" ]; then set -- "$@" "$file"; fi
  done
  entry=$(awk -f "$root/cmake/bookworm-backports.awk" "$@" </dev/null)
  [ -n "$entry" ] || stop "found no entry for bookworm in /etc/apt; please add the suite $backports yourself"
  case $entry in
    deb*) new_file=/etc/apt/sources.list.d/lockstep-$backports.list ;;
    *) new_file=/etc/apt/sources.list.d/lockstep-$backports.sources ;;
  esac
  say "Catch2 3 for Debian 12 is in $backports: adding that suite in $new_file"
  printf '%s\n' "$entry" | as_root tee "$new_file" >/dev/null
  refresh_lists
}
