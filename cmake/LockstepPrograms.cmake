# The command line, for sim/CMakeLists.txt. A clone builds it in three steps, each of which only adds libraries:
# lockstep-plain for single runs, then lockstep without LOCKSTEP_REAL_CODE, then with it.

set(run_commands program/check.cpp program/list.cpp program/run.cpp program/schema.cpp)
set(other_helpers completions export_run failure_command lock_alone manual_page sweep_output sweep_results)
list(TRANSFORM other_helpers REPLACE ".+" "program/common/\\0.cpp")
lockstep_library(commands OPTIMISE -Og PARTS program/common ${run_commands} EXCEPT ${other_helpers}
                 LINKS lockstep_report $<BUILD_INTERFACE:CLI11::CLI11>)
target_compile_definitions(lockstep_commands
  PRIVATE LOCKSTEP_SOURCE_CATALOGUE="${PROJECT_SOURCE_DIR}/scenarios" LOCKSTEP_INSTALLED_CATALOGUE="${installed_catalogue}")
add_executable(lockstep-plain EXCLUDE_FROM_ALL program/main/plain_main.cpp)
target_link_libraries(lockstep-plain PRIVATE lockstep_commands)

lockstep_library(other_commands OPTIMISE -Og PARTS program ${other_helpers} program/main/all_commands.cpp teach/classroom
                 EXCEPT ${run_commands} program/confirm.cpp program/application.cpp
                 LINKS lockstep_commands lockstep_sweep lockstep_teach $<TARGET_NAME_IF_EXISTS:PkgConfig::LIBZIP>)
add_executable(lockstep program/main/lockstep_main.cpp)
target_link_libraries(lockstep PRIVATE lockstep_other_commands $<TARGET_NAME_IF_EXISTS:lockstep_runtime>)
foreach(program lockstep lockstep-plain)
  lockstep_optimise(-Og ${program})
  target_compile_definitions(${program} PRIVATE LOCKSTEP_SCRIPT="${PROJECT_SOURCE_DIR}/lockstep")
endforeach()
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT LOCKSTEP_SANITIZE AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_library(lockstep_small_blocks OBJECT program/main/small_blocks.cpp)
  target_compile_features(lockstep_small_blocks PRIVATE cxx_std_20)
  target_link_libraries(lockstep PRIVATE lockstep_small_blocks)
endif()

# Application tests, and runs on real servers. The program `lockstep` alone has them, and only on Linux.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT LOCKSTEP_REAL_CODE)
  target_compile_definitions(lockstep PRIVATE LOCKSTEP_BUILDS_CONFIRM)
elseif(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  lockstep_library(application OPTIMISE -O1 PARTS application application/postgres spawn LINKS lockstep_picture lockstep_report)
  lockstep_library(confirm OPTIMISE -Og PARTS confirm program/confirm.cpp program/application.cpp
                   LINKS lockstep_application lockstep_other_commands $<BUILD_INTERFACE:CLI11::CLI11>)
  file(RELATIVE_PATH installed_shim "/${CMAKE_INSTALL_BINDIR}" "/${CMAKE_INSTALL_LIBDIR}/lockstep")
  target_compile_definitions(lockstep_application PRIVATE LOCKSTEP_INSTALLED_SHIM="${installed_shim}")
  target_link_libraries(lockstep PRIVATE lockstep_confirm)
  target_compile_definitions(lockstep PRIVATE LOCKSTEP_WITH_CONFIRM)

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
    add_dependencies(lockstep ${shim})
  endforeach()
endif()
