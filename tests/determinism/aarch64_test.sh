# aarch64_test.sh DIGESTS SOURCE: an optimised build for Arm gives the catalogue the digests that the program DIGESTS does.
# There, char is unsigned and the compiler would fuse multiplications and additions.
set -eu
command -v aarch64-linux-gnu-g++ >/dev/null && command -v qemu-aarch64 >/dev/null || exit 77
"$2/cmake/fetch-sources.sh" aarch64/sources
"$LOCKSTEP_CMAKE" -G Ninja -S "$2" -B aarch64 -DCMAKE_SYSTEM_NAME=Linux -DCMAKE_SYSTEM_PROCESSOR=aarch64 \
  -DCMAKE_C_COMPILER=aarch64-linux-gnu-gcc -DCMAKE_CXX_COMPILER=aarch64-linux-gnu-g++ -DCMAKE_CXX_FLAGS=-Wno-psabi \
  -DCMAKE_BUILD_TYPE=Release -DCMAKE_UNITY_BUILD=ON -DLOCKSTEP_MPI=OFF -DLOCKSTEP_CROSS_SOURCES="$PWD/aarch64/sources"
"$LOCKSTEP_CMAKE" --build aarch64 --parallel 2 --target digests
"$1" "$2/scenarios" --once >aarch64.expected
[ -s aarch64.expected ]
qemu-aarch64 -L /usr/aarch64-linux-gnu aarch64/bin/digests "$2/scenarios" --once >aarch64.found
diff aarch64.expected aarch64.found
