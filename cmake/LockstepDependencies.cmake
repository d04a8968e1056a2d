# Finds what we build on, and names the Debian package when something is missing.
include(LockstepSources)

# conda-forge's compiler has a C library of its own, with which the system's headers do not compile.
get_filename_component(compiler_prefix ${CMAKE_CXX_COMPILER}/../.. ABSOLUTE)
if(PROJECT_IS_TOP_LEVEL AND APPLE AND EXISTS ${compiler_prefix}/conda-meta)
  list(PREPEND CMAKE_PREFIX_PATH ${compiler_prefix})  # OpenGL comes from the SDK
elseif(PROJECT_IS_TOP_LEVEL AND EXISTS ${compiler_prefix}/conda-meta)
  list(PREPEND CMAKE_PREFIX_PATH ${compiler_prefix})
  list(APPEND CMAKE_FIND_ROOT_PATH ${CMAKE_PREFIX_PATH})
  foreach(kind INCLUDE LIBRARY PACKAGE)
    set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
  endforeach()
endif()

set(without_apt "Elsewhere, or without root, use environment.yml: see docs/installing.md")
function(lockstep_require package debian)
  find_package(${package} ${ARGN} QUIET)
  if(NOT ${package}_FOUND)
    message(FATAL_ERROR "${package} was not found. On Debian or Ubuntu: apt-get install ${debian}\n${without_apt}")
  endif()
  set(${package}_FOUND ${${package}_FOUND} PARENT_SCOPE)
endfunction()

lockstep_require(Boost libboost-graph-dev 1.74)
lockstep_require(nlohmann_json nlohmann-json3-dev 3.11)
lockstep_require(fmt libfmt-dev)
lockstep_require(PkgConfig pkg-config)
find_package(PkgConfig QUIET)  # its variables, outside the function
find_package(Threads REQUIRED)
find_package(Iconv REQUIRED)  # part of glibc, but a library in conda-forge and on macOS

find_package(Libcsv QUIET)
if(NOT Libcsv_FOUND)
  enable_language(C)
  lockstep_libcsv_from_source()
endif()

# conda-forge's cxx-compiler has no ar or ranlib, only GCC's wrappers of them. enable_language resets both variables.
if(NOT CMAKE_AR AND CMAKE_CXX_COMPILER_AR)
  set(CMAKE_AR ${CMAKE_CXX_COMPILER_AR})
  set(CMAKE_RANLIB ${CMAKE_CXX_COMPILER_RANLIB})
endif()

# Lua 5.1 built as C++: an error that leaves one of our functions unwinds it. The other builds of Lua jump over it.
pkg_check_modules(LUA QUIET IMPORTED_TARGET lua5.1-c++)
if(NOT LUA_FOUND)
  lockstep_lua_from_source()
endif()

if(LOCKSTEP_LIBRARY_ONLY)
  return()
endif()
lockstep_require(CLI11 libcli11-dev)
lockstep_require(ZLIB zlib1g-dev)

# Through pkg-config, since Debian's CMake package of libzip also requires its command-line tools.
pkg_check_modules(LIBZIP QUIET IMPORTED_TARGET libzip)
if(NOT LIBZIP_FOUND)
  message(FATAL_ERROR "libzip was not found. On Debian or Ubuntu: apt-get install libzip-dev\n${without_apt}")
endif()
