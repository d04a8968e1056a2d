# A save that fails on Windows keeps the old content.
. "$(dirname "$0")/support.sh"
for tool in x86_64-w64-mingw32-g++-posix wine; do command -v $tool >/dev/null || exit 77; done
rm -rf wine headers
mkdir headers
ln -s /usr/include/fmt headers/fmt
step x86_64-w64-mingw32-g++-posix -std=c++23 -static -DFMT_HEADER_ONLY -DNOMINMAX -I headers -I "$source_folder" \
  "$source_folder/tests/windows/replace_file_test.cpp" -o replace.exe
export WINEPREFIX="$PWD/wine" WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe,winedbg.exe='
trap 'wineserver -k' EXIT
status 0 wine ./replace.exe
says out 'error 1177'
