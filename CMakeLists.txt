cmake_minimum_required(VERSION 4.4)
project(lockstep VERSION 0.9.0 LANGUAGES CXX
        DESCRIPTION "A deterministic laboratory for distributed locks")

set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are no modules, and scanning for them rules out unity builds
# Debian's cross compilers, for Windows and Arm, are older.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "Lockstep needs GCC 16, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}.\n"
                      "conda-forge has it, and all else: conda env create -f environment.yml && conda activate lockstep")
endif()
include(GNUInstallDirs)
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/cmake)
option(LOCKSTEP_TESTS "Build the tests (needs Catch2 3)" ${PROJECT_IS_TOP_LEVEL})
option(LOCKSTEP_LIBRARY_ONLY "Only lockstep::lockstep: no programs, viewer, advice, courses, tests or installation" OFF)
option(LOCKSTEP_QUICK_BUILD "Optimise less, and compile sooner" OFF)
set(LOCKSTEP_MPI AUTO CACHE STRING "Sweeps over MPI ranks: ON, OFF, or AUTO (if Boost.MPI and an MPI are there)")

include(LockstepLibrary)
if(EMSCRIPTEN OR LOCKSTEP_CROSS_SOURCES)
  include(LockstepCrossDependencies)
else()
  include(LockstepDependencies)
  include(LockstepGui)
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

# Bit-equal results everywhere: no fused multiply-add, no reordering of floating point.
add_compile_options(-Wall -Wextra -Wshadow -Wconversion -ffp-contract=off)
add_compile_options(-Wno-missing-field-initializers)  # designated initialisers leave the rest at their defaults
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
  add_compile_options(-Wno-restrict)  # GCC bug 105651: sees overlaps in std::string that cannot be
endif()
if(PROJECT_IS_TOP_LEVEL AND LINUX AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_link_options(-static-libstdc++)  # the archive and the packages run where the system's is older than the compiler's
endif()
if(PROJECT_IS_TOP_LEVEL)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 0 CACHE STRING "With CMAKE_UNITY_BUILD: so many sources are compiled as one; 0: a whole library")
elseif(NOT DEFINED CMAKE_UNITY_BUILD)
  # Inside another project: several times faster to compile, and without effect on that project's targets.
  set(CMAKE_UNITY_BUILD ON)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
endif()
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_compile_options(-Wno-subobject-linkage)  # takes the sources of a unit for headers
  add_compile_options(--param=ggc-min-heapsize=786432)  # in kB: no garbage collection while a unit is small
endif()
include(LockstepSanitize)

include(LockstepPrecompiled)

# Where the catalogue is once installed, from the program.
file(RELATIVE_PATH installed_catalogue "/${CMAKE_INSTALL_BINDIR}" "/${CMAKE_INSTALL_DATADIR}/lockstep/scenarios")

# The layers. Each uses only earlier ones.
add_subdirectory(sim)
add_subdirectory(algorithms)
add_subdirectory(lab)
if(LOCKSTEP_LIBRARY_ONLY)
  return()
endif()
add_subdirectory(viz)
if(EXISTS ${PROJECT_SOURCE_DIR}/extras)
  add_subdirectory(extras)
endif()
if(EMSCRIPTEN)
  return()
endif()
add_subdirectory(cli)

if(LOCKSTEP_CROSS_SOURCES)
  add_subdirectory(tests/determinism)
  return()
endif()
if(PROJECT_IS_TOP_LEVEL OR LOCKSTEP_TESTS)
  add_subdirectory(tests/bench)
  add_subdirectory(tests/conformance)
endif()
if(LOCKSTEP_TESTS)
  enable_testing()
  add_subdirectory(tests)
  add_subdirectory(tests/program)
  include(LockstepQuickTests)
endif()
if(LOCKSTEP_QUICK_BUILD)
  get_directory_property(folders SUBDIRECTORIES)
  lockstep_compile_edits_alone(${folders} lab/api lab/platform)
endif()

include(LockstepInstall)
if(PROJECT_IS_TOP_LEVEL)
  include(LockstepPackage)
endif()
