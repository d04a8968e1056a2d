# A library that the system lacks is compiled from its source, and exported with the libraries that link it.
. "$(dirname "$0")/support.sh"
rm -rf libcsv built
mkdir libcsv
: >libcsv/libcsv.c # nothing is compiled

step "$LOCKSTEP_CMAKE" -S "$source_folder" -B built -DLOCKSTEP_TESTS=OFF \
  -DCMAKE_DISABLE_FIND_PACKAGE_Libcsv=ON -DFETCHCONTENT_SOURCE_DIR_LIBCSV="$PWD/libcsv"
cat built/CMakeFiles/Export/*/lockstepTargets.cmake >exported
says exported "add_library(lockstep::internal_libcsv STATIC IMPORTED)"
