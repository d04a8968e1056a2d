# The commands, and the programs that have them. A clone builds each program on its first use.

# lockstep_program(NAME source library...)
function(lockstep_program name source)
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE ${ARGN} $<TARGET_NAME_IF_EXISTS:lockstep_runtime>)
  target_compile_definitions(${name} PRIVATE LOCKSTEP_SCRIPT="${PROJECT_SOURCE_DIR}/lockstep")
  lockstep_optimise(-Og ${name})
endfunction()

if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT LOCKSTEP_SANITIZE AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_library(lockstep_small_blocks OBJECT main/small_blocks.cpp)
  target_compile_features(lockstep_small_blocks PRIVATE cxx_std_23)
  set(allocator lockstep_small_blocks)
endif()

# --- lockstep-plain: single runs, which are ready soonest ---

set(run_commands check.cpp list.cpp run.cpp schema.cpp)
set(other_helpers completions export_run failure_command lock_alone manual_page sweep_output sweep_results)
list(TRANSFORM other_helpers REPLACE ".+" "common/\\0.cpp")
lockstep_library(commands OPTIMISE -Og PARTS common ${run_commands} EXCEPT ${other_helpers}
                 LINKS lockstep_report $<BUILD_INTERFACE:CLI11::CLI11>)
target_compile_definitions(lockstep_commands
  PRIVATE LOCKSTEP_SOURCE_CATALOGUE="${PROJECT_SOURCE_DIR}/scenarios" LOCKSTEP_INSTALLED_CATALOGUE="${installed_catalogue}")
lockstep_program(lockstep-plain main/plain_main.cpp lockstep_commands)
set_target_properties(lockstep-plain PROPERTIES EXCLUDE_FROM_ALL ON)

# --- lockstep: every command ---

lockstep_library(other_commands OPTIMISE -Og PARTS . ${other_helpers} main/all_commands.cpp EXCEPT ${run_commands}
                 LINKS lockstep_commands lockstep_sweep lockstep_classroom)
lockstep_program(lockstep main/lockstep_main.cpp lockstep_other_commands ${allocator})
if(TARGET lockstep_choose)
  target_sources(lockstep_other_commands PRIVATE extras/choose.cpp)
  target_link_libraries(lockstep_other_commands PUBLIC lockstep_choose)
  target_compile_definitions(lockstep_other_commands PRIVATE LOCKSTEP_HAS_CHOOSE)
endif()

# --- lockstep-real, which lockstep starts for confirm and for application tests ---

if(TARGET lockstep_confirm)
  target_sources(lockstep_other_commands PRIVATE extras/real_options.cpp)
  target_compile_definitions(lockstep PRIVATE LOCKSTEP_HAS_REAL)
  lockstep_library(real_commands OPTIMISE -Og PARTS extras/confirm.cpp extras/application.cpp
                   LINKS lockstep_confirm lockstep_other_commands)
  lockstep_program(lockstep-real main/real_main.cpp lockstep_real_commands ${allocator})
  add_dependencies(lockstep-real lockstep-clock lockstep-postgres lockstep-sockets)
  if(NOT LOCKSTEP_QUICK_BUILD)
    add_dependencies(lockstep lockstep-real) # such a build may be installed, and nothing is built after that
  endif()
endif()

# --- lockstep-viz, which lockstep starts for the viewer ---

if(LOCKSTEP_HAS_IMGUI)
  lockstep_library(viewer OPTIMISE -Og PARTS viewer/viz_main.cpp LINKS lockstep_viz lockstep_other_commands)
  if(LOCKSTEP_HAS_WINDOW)
    target_link_libraries(lockstep_viewer PRIVATE lockstep_window)
    target_compile_definitions(lockstep_viewer PRIVATE LOCKSTEP_HAS_WINDOW)
  endif()
  if(TARGET lockstep_choose_page)
    target_link_libraries(lockstep_viewer PRIVATE lockstep_choose_page)
    target_compile_definitions(lockstep_viewer PRIVATE LOCKSTEP_HAS_CHOOSE)
  endif()
  lockstep_program(lockstep-viz main/lockstep_viz_main.cpp lockstep_viewer ${allocator})
  lockstep_program(lockstep-viz-bench viewer/bench/viz_bench_main.cpp lockstep_viz lockstep_other_commands ${allocator})
endif()

# --- lockstep::cli: all this inside a user's program ---

if(TARGET lockstep_lockstep)
  lockstep_library(cli OPTIMISE -Og PARTS library LINKS lockstep_lockstep lockstep_other_commands)
  lockstep_publish(cli)
  if(LOCKSTEP_HAS_IMGUI)
    target_link_libraries(lockstep_cli PRIVATE lockstep_viewer)
    target_compile_definitions(lockstep_cli PRIVATE LOCKSTEP_HAS_VIEWER)
  endif()
endif()
