cmake_minimum_required(VERSION 3.25)
project(lockstep VERSION 0.8.0 LANGUAGES CXX
        DESCRIPTION "A deterministic laboratory for distributed locks")

if(POLICY CMP0167)
  cmake_policy(SET CMP0167 NEW)  # Boost's own CMake package
endif()
include(GNUInstallDirs)
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/cmake)
include(LockstepLibrary)
if(EMSCRIPTEN)
  include(LockstepWebDependencies)
else()
  include(LockstepDependencies)
  include(LockstepGui)
endif()

option(LOCKSTEP_TESTS "Build the tests (needs Catch2 3)" ${PROJECT_IS_TOP_LEVEL})
set(LOCKSTEP_MPI AUTO CACHE STRING "Sweeps over MPI ranks: ON, OFF, or AUTO (if Boost.MPI and an MPI are there)")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

# Bit-equal results everywhere: no fused multiply-add, no reordering of floating point.
add_compile_options(-Wall -Wextra -Wshadow -Wconversion -ffp-contract=off)
add_compile_options(-Wno-missing-field-initializers)  # designated initialisers leave the rest at their defaults
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
  add_compile_options(-Wno-restrict)  # GCC bug 105651: sees overlaps in std::string that cannot be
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

add_subdirectory(sim)
add_subdirectory(algorithms)
if(EMSCRIPTEN)
  add_subdirectory(viz)
  add_subdirectory(viz/web)
  return()
endif()
if(PROJECT_IS_TOP_LEVEL OR LOCKSTEP_TESTS)
  add_subdirectory(tests/bench)
  add_subdirectory(tests/conformance)
endif()
add_subdirectory(viz)
include(LockstepFirstRun)
add_subdirectory(api)
add_subdirectory(compat)
if(LOCKSTEP_TESTS)
  enable_testing()
  add_subdirectory(tests)
  add_subdirectory(tests/program)
  include(LockstepQuickTests)
endif()

include(LockstepInstall)
if(PROJECT_IS_TOP_LEVEL)
  include(LockstepPackage)
endif()
