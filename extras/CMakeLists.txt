# What builds on the simulator without being part of it. Everything else builds and works without this folder.

# --- Advice on a TTL ---

lockstep_library(choose OPTIMISE -Og PARTS choose choose/diagnosis choose/form LINKS lockstep_teach)
if(EMSCRIPTEN)
  lockstep_optimise(-Oz lockstep_choose)
  set_target_properties(lockstep_choose PROPERTIES DISABLE_PRECOMPILE_HEADERS ON) # they have another level
  lockstep_web_exports(choose/web/choose_exports.cpp)
  target_link_libraries(lockstep-web PRIVATE lockstep_choose)
elseif(LOCKSTEP_HAS_IMGUI)
  lockstep_library(choose_page OPTIMISE -Og PARTS choose/viewer LINKS lockstep_choose lockstep_viz)
endif()

# --- Application tests, and runs on real servers ---

if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
  return()
endif()
lockstep_library(application OPTIMISE -O1 PARTS application application/postgres spawn LINKS lockstep_picture lockstep_report)
file(RELATIVE_PATH installed_shim "/${CMAKE_INSTALL_BINDIR}" "/${CMAKE_INSTALL_LIBDIR}/lockstep")
target_compile_definitions(lockstep_application PRIVATE LOCKSTEP_INSTALLED_SHIM="${installed_shim}")
lockstep_library(confirm OPTIMISE -Og PARTS confirm LINKS lockstep_application lockstep_search)

# These are loaded into other programs.
add_library(lockstep-clock MODULE confirm/shim/clock_shim.cpp)
add_library(lockstep-postgres MODULE application/shim/postgres_shim.cpp)
add_library(lockstep-sockets MODULE application/shim/sockets_shim.cpp)
foreach(shim lockstep-clock lockstep-postgres lockstep-sockets)
  set_target_properties(${shim} PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  target_include_directories(${shim} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${shim} PRIVATE -fno-sanitize=all -fno-exceptions -U_FORTIFY_SOURCE)
  target_link_options(${shim} PRIVATE -fno-sanitize=all -Wl,--as-needed)
  target_link_libraries(${shim} PRIVATE ${CMAKE_DL_LIBS})
endforeach()
