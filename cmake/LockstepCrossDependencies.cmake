# The targets of LockstepDependencies.cmake and LockstepGui.cmake for Emscripten: header-only libraries from the system's
# packages, and the others compiled from LOCKSTEP_WEB_SOURCES, which web/fetch-sources.sh fills.
set(LOCKSTEP_WEB_SOURCES "" CACHE PATH "Folder with the sources of imgui, lua5.1, fmtlib, libcsv and zlib")
if(NOT EXISTS ${LOCKSTEP_WEB_SOURCES}/imgui/imgui.cpp)
  message(FATAL_ERROR "LOCKSTEP_WEB_SOURCES does not name the libraries' sources. Use: ./lockstep web")
endif()
enable_language(C)
add_compile_options(-fwasm-exceptions)
add_link_options(-fwasm-exceptions)

# Links to single libraries, since all of /usr/include would bring the system's C library along.
set(web_headers ${PROJECT_BINARY_DIR}/system-headers)
file(MAKE_DIRECTORY ${web_headers})
foreach(library boost nlohmann CLI stb)
  file(CREATE_LINK /usr/include/${library} ${web_headers}/${library} SYMBOLIC)
endforeach()
foreach(target Boost::headers nlohmann_json::nlohmann_json CLI11::CLI11 Threads::Threads)
  add_library(${target} INTERFACE IMPORTED)
  target_include_directories(${target} INTERFACE ${web_headers})
endforeach()
target_compile_definitions(Boost::headers INTERFACE BOOST_NO_CXX98_FUNCTION_BASE)  # libc++ has no std::unary_function

function(lockstep_web_library name alias folder)
  list(TRANSFORM ARGN PREPEND ${folder}/)
  add_library(${name} STATIC ${ARGN})
  add_library(${alias} ALIAS ${name})
  target_include_directories(${name} SYSTEM PUBLIC ${folder})
  target_compile_options(${name} PRIVATE -w -O2)
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
endfunction()

lockstep_web_library(web_fmt fmt::fmt ${LOCKSTEP_WEB_SOURCES}/fmtlib/include ../src/format.cc)
lockstep_web_library(web_csv Libcsv::Libcsv ${LOCKSTEP_WEB_SOURCES}/libcsv libcsv.c)
lockstep_web_library(web_zlib ZLIB::ZLIB ${LOCKSTEP_WEB_SOURCES}/zlib
                     adler32.c compress.c crc32.c deflate.c inffast.c inflate.c inftrees.c trees.c uncompr.c zutil.c)

# Lua as C++, with the 64-bit integers that it has natively: scripts must give the same results.
set(lua ${PROJECT_BINARY_DIR}/lua)
file(GLOB lua_files ${LOCKSTEP_WEB_SOURCES}/lua5.1/src/l*.[ch])
list(FILTER lua_files EXCLUDE REGEX "/(lua\\.c|luac\\.c|luaconf\\.h)$")
file(COPY ${lua_files} DESTINATION ${lua})
file(READ ${LOCKSTEP_WEB_SOURCES}/lua5.1/src/luaconf.h lua_settings)
string(REGEX REPLACE "(#define LUA_INTEGER)[ \t]+ptrdiff_t" "\\1 long long" lua_settings "${lua_settings}")
string(REPLACE "#include \"lua5.1-deb-multiarch.h\"" "#define DEB_HOST_MULTIARCH \"\"" lua_settings "${lua_settings}")
file(GENERATE OUTPUT ${lua}/luaconf.h CONTENT "${lua_settings}")
file(GLOB lua_sources RELATIVE ${lua} ${lua}/*.c)
lockstep_web_library(web_lua PkgConfig::LUA ${lua} ${lua_sources})
list(TRANSFORM lua_sources PREPEND ${lua}/)
set_source_files_properties(${lua_sources} PROPERTIES LANGUAGE CXX)
target_compile_definitions(web_lua PUBLIC LUA_USELONGLONG)

lockstep_web_library(web_imgui imgui::imgui ${LOCKSTEP_WEB_SOURCES}/imgui
                     imgui.cpp imgui_draw.cpp imgui_tables.cpp imgui_widgets.cpp backends/imgui_impl_opengl3.cpp)
file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/stb_image_write.cpp
     CONTENT "#define STB_IMAGE_WRITE_IMPLEMENTATION\n#include <stb_image_write.h>\n")
target_sources(web_imgui PRIVATE ${PROJECT_BINARY_DIR}/stb_image_write.cpp)
target_include_directories(web_imgui SYSTEM PUBLIC ${web_headers}/stb)
# WebGL cannot offset a draw call's vertices, so a list of more than 65 536 needs wide indices.
target_compile_definitions(web_imgui PUBLIC ImDrawIdx=unsigned IMGUI_IMPL_OPENGL_ES3)
set(LOCKSTEP_HAS_IMGUI TRUE)
set(LOCKSTEP_HAS_WINDOW FALSE)
