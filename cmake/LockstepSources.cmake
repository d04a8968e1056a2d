# Libraries that many systems lack, compiled from upstream's source. -DFETCHCONTENT_SOURCE_DIR_<NAME>=FOLDER takes an
# unpacked copy instead of the download.
include(FetchContent)

# lockstep_fetch(NAME DEBIAN_PACKAGE URL SHA256 [option...]): sets `source` to the folder.
function(lockstep_fetch name package url hash)
  string(TOUPPER FETCHCONTENT_SOURCE_DIR_${name} local_copy)
  if(NOT ${local_copy})
    message(STATUS "${name} (on Debian: ${package}) is not installed, so it is compiled from ${url}. "
                   "Without a network, name an unpacked copy: cmake --preset quick -D${local_copy}=FOLDER")
  endif()
  FetchContent_Declare(${name} URL ${url} URL_HASH SHA256=${hash} INACTIVITY_TIMEOUT 60 ${ARGN})
  FetchContent_MakeAvailable(${name})
  set(source ${${name}_SOURCE_DIR} PARENT_SCOPE)
endfunction()

# lockstep_source_library(NAME ALIAS HEADER_FOLDER source...): it is installed with Lockstep's own libraries.
function(lockstep_source_library name alias headers)
  add_library(lockstep_${name} STATIC ${ARGN})
  add_library(${alias} ALIAS lockstep_${name})
  target_include_directories(lockstep_${name} SYSTEM PUBLIC $<BUILD_INTERFACE:${headers}>)
  target_compile_options(lockstep_${name} PRIVATE -w -O2 -ffp-contract=off)
  set_target_properties(lockstep_${name} PROPERTIES UNITY_BUILD OFF CXX_STANDARD 17 EXPORT_NAME internal_${name})
  set_property(GLOBAL APPEND PROPERTY lockstep_source_libraries lockstep_${name})
endfunction()

# Leaves the copy's date alone if its content is the same.
function(lockstep_copy_with_change from to old new)
  file(READ ${from} text)
  string(REPLACE "${old}" "${new}" text "${text}")
  file(CONFIGURE OUTPUT ${to} CONTENT "@text@" @ONLY)
endfunction()

function(lockstep_lua_from_source)
  lockstep_fetch(lua liblua5.1-0-dev https://www.lua.org/ftp/lua-5.1.5.tar.gz
                 2640fc56a795f29d28ef15e13c34a47e223960b0240e8cb0a82d9b0738695333)
  set(lua ${PROJECT_BINARY_DIR}/lua)
  file(GLOB files ${source}/src/l*.[ch])
  list(FILTER files EXCLUDE REGEX "/(lua\\.c|luac\\.c|luaconf\\.h|ldo\\.c)$")
  file(COPY ${files} DESTINATION ${lua})
  # As in Debian: C linkage, and the fix of CVE-2014-5461, a stack overflow in functions with variable arguments.
  lockstep_copy_with_change(${source}/src/luaconf.h ${lua}/luaconf.h "LUA_API\t\textern\n" "LUA_API extern \"C\"\n")
  lockstep_copy_with_change(${source}/src/ldo.c ${lua}/ldo.c "(L, p->maxstacksize)" "(L, p->maxstacksize + p->numparams)")
  file(GLOB sources ${lua}/*.c)
  set_source_files_properties(${sources} PROPERTIES LANGUAGE CXX)
  lockstep_source_library(lua PkgConfig::LUA ${lua} ${sources})
  target_compile_definitions(lockstep_lua PRIVATE LUA_USE_POSIX)
  if(NOT LOCKSTEP_LIBRARY_ONLY)
    install(FILES ${lua}/lua.h ${lua}/luaconf.h ${lua}/lualib.h ${lua}/lauxlib.h
            DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/lockstep COMPONENT library)
  endif()
endfunction()

function(lockstep_libcsv_from_source)
  lockstep_fetch(libcsv libcsv-dev https://downloads.sourceforge.net/project/libcsv/libcsv/libcsv-3.0.3/libcsv-3.0.3.tar.gz
                 d9c0431cb803ceb9896ce74f683e6e5a0954e96ae1d9e4028d6e0f967bebd7e4)
  lockstep_source_library(libcsv Libcsv::Libcsv ${source} ${source}/libcsv.c)
endfunction()

function(lockstep_stb_from_source)
  lockstep_fetch(stb libstb-dev
                 https://raw.githubusercontent.com/nothings/stb/8b5f1f37b5b75829fc72d38e7b5d4bcbf8a26d55/stb_image_write.h
                 cbd5f0ad7a9cf4468affb36354a1d2338034f2c12473cf1a8e32053cb6914a05 DOWNLOAD_NO_EXTRACT TRUE)
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/stb_image_write.cpp
       CONTENT "#define STB_IMAGE_WRITE_IMPLEMENTATION\n#include <stb_image_write.h>\n")
  lockstep_source_library(stb stb::image_write ${source} ${PROJECT_BINARY_DIR}/stb_image_write.cpp)
endfunction()
