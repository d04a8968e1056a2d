# The targets of LockstepDependencies.cmake and LockstepGui.cmake for browsers, Windows or another processor: header-only
# libraries from the system's packages, and the others compiled from LOCKSTEP_CROSS_SOURCES, which fetch-sources.sh fills.
set(LOCKSTEP_CROSS_SOURCES "${LOCKSTEP_WEB_SOURCES}" CACHE PATH "Folder with the sources of imgui, lua5.1, fmtlib, libcsv and zlib")
if(NOT EXISTS ${LOCKSTEP_CROSS_SOURCES}/imgui/imgui.cpp)
  message(FATAL_ERROR "LOCKSTEP_CROSS_SOURCES does not name the libraries' sources. Use: ./lockstep web, or ./lockstep windows")
endif()
enable_language(C)
if(EMSCRIPTEN)
  add_compile_options(-fwasm-exceptions)
  add_link_options(-fwasm-exceptions)
endif()

# Links to single libraries, since all of /usr/include would bring the system's C library along.
set(cross_headers ${PROJECT_BINARY_DIR}/system-headers)
file(MAKE_DIRECTORY ${cross_headers})
foreach(library boost nlohmann CLI stb)
  file(CREATE_LINK /usr/include/${library} ${cross_headers}/${library} SYMBOLIC)
endforeach()
foreach(target Boost::headers nlohmann_json::nlohmann_json CLI11::CLI11 Threads::Threads)
  add_library(${target} INTERFACE IMPORTED)
  target_include_directories(${target} INTERFACE ${cross_headers})
endforeach()
target_compile_definitions(Boost::headers INTERFACE BOOST_NO_CXX98_FUNCTION_BASE)  # libc++ has no std::unary_function

function(lockstep_cross_library name alias folder)
  list(TRANSFORM ARGN PREPEND ${folder}/)
  add_library(${name} STATIC ${ARGN})
  add_library(${alias} ALIAS ${name})
  target_include_directories(${name} SYSTEM PUBLIC ${folder})
  target_compile_options(${name} PRIVATE -w -O2 -ffp-contract=off)
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
endfunction()

lockstep_cross_library(cross_fmt fmt::fmt ${LOCKSTEP_CROSS_SOURCES}/fmtlib/include ../src/format.cc)
lockstep_cross_library(cross_csv Libcsv::Libcsv ${LOCKSTEP_CROSS_SOURCES}/libcsv libcsv.c)
lockstep_cross_library(cross_zlib ZLIB::ZLIB ${LOCKSTEP_CROSS_SOURCES}/zlib
                       adler32.c compress.c crc32.c deflate.c inffast.c inflate.c inftrees.c trees.c uncompr.c zutil.c)

# Lua as C++, with the 64-bit integers that it has natively: scripts must give the same results.
set(lua ${PROJECT_BINARY_DIR}/lua)
file(GLOB lua_files ${LOCKSTEP_CROSS_SOURCES}/lua5.1/src/l*.[ch])
list(FILTER lua_files EXCLUDE REGEX "/(lua\\.c|luac\\.c|luaconf\\.h)$")
file(COPY ${lua_files} DESTINATION ${lua})
file(READ ${LOCKSTEP_CROSS_SOURCES}/lua5.1/src/luaconf.h lua_settings)
string(REGEX REPLACE "(#define LUA_INTEGER)[ \t]+ptrdiff_t" "\\1 long long" lua_settings "${lua_settings}")
string(REPLACE "#include \"lua5.1-deb-multiarch.h\"" "#define DEB_HOST_MULTIARCH \"\"" lua_settings "${lua_settings}")
file(GENERATE OUTPUT ${lua}/luaconf.h CONTENT "${lua_settings}")
file(GLOB lua_sources RELATIVE ${lua} ${lua}/*.c)
lockstep_cross_library(cross_lua PkgConfig::LUA ${lua} ${lua_sources})
list(TRANSFORM lua_sources PREPEND ${lua}/)
set_source_files_properties(${lua_sources} PROPERTIES LANGUAGE CXX)
target_compile_definitions(cross_lua PUBLIC LUA_USELONGLONG)

lockstep_cross_library(cross_imgui imgui::imgui ${LOCKSTEP_CROSS_SOURCES}/imgui
                       imgui.cpp imgui_draw.cpp imgui_tables.cpp imgui_widgets.cpp backends/imgui_impl_opengl3.cpp)
file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/stb_image_write.cpp
     CONTENT "#define STB_IMAGE_WRITE_IMPLEMENTATION\n#include <stb_image_write.h>\n")
target_sources(cross_imgui PRIVATE ${PROJECT_BINARY_DIR}/stb_image_write.cpp)
target_include_directories(cross_imgui SYSTEM PUBLIC ${cross_headers}/stb)
set(LOCKSTEP_HAS_IMGUI TRUE)
set(LOCKSTEP_HAS_WINDOW ${WIN32})
if(EMSCRIPTEN)
  # WebGL cannot offset a draw call's vertices, so a list of more than 65 536 needs wide indices.
  target_compile_definitions(cross_imgui PUBLIC ImDrawIdx=unsigned IMGUI_IMPL_OPENGL_ES3)
elseif(WIN32)
  # windows/zip.sh has installed these two.
  find_package(glfw3 REQUIRED)
  find_package(libzip REQUIRED)
  find_package(OpenGL REQUIRED)
  add_library(PkgConfig::LIBZIP ALIAS libzip::zip)
  target_sources(cross_imgui PRIVATE ${LOCKSTEP_CROSS_SOURCES}/imgui/backends/imgui_impl_glfw.cpp)
  target_include_directories(cross_imgui SYSTEM PUBLIC ${LOCKSTEP_CROSS_SOURCES}/imgui/backends)
  target_link_libraries(cross_imgui PUBLIC glfw imm32)
endif()
