# What a release had and a later one moved or removed, as deprecated forwards. docs/upgrading.md lists them.

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS headers.txt)
file(STRINGS headers.txt rows REGEX "^[a-z]")
foreach(row ${rows})
  string(REPLACE " " ";" row ${row})
  list(POP_FRONT row old new forward)
  if(forward)
    set(include "#include \"${forward}\"")
  else()
    # Today's header must not see the macro of compat/lock.hpp.
    set(include "#pragma push_macro(\"Lock\")\n#undef Lock\n#include \"${new}\"\n#pragma pop_macro(\"Lock\")")
  endif()
  configure_file(forward.hpp.in include/${old} @ONLY)
endforeach()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS moved.txt)
file(STRINGS moved.txt rows REGEX "^[a-z]")
foreach(row ${rows})
  string(REPLACE " " ";" row ${row})
  list(POP_FRONT row old new)
  configure_file(moved.hpp.in include/${old} @ONLY)
endforeach()
if(NOT PROJECT_IS_TOP_LEVEL)
  target_include_directories(lockstep_core INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_BINARY_DIR}/include>)
endif()

# In a release, these targets also brought the code of the libraries after them. So lockstep::NAME links them all, and the
# library itself is lockstep::NAME_alone.
set(also_services algorithms)
set(also_scenario experiment)
set(also_analysis experiment)
set(also_report experiment)
set(also_exports experiment)
set(also_picture experiment)
set(also_stage experiment)
set(also_commands experiment)
set(also_application experiment)
set(also_viz_story experiment)
set(also_sweep teach)
set(also_lockstep teach)
get_property(libraries GLOBAL PROPERTY LOCKSTEP_OWN_LIBRARIES)
foreach(name ${libraries})
  if(TARGET lockstep_${also_${name}})
    add_library(lockstep_released_${name} INTERFACE)
    target_link_libraries(lockstep_released_${name} INTERFACE lockstep_${name} lockstep_${also_${name}})
    lockstep_publish(released_${name} ${name})
    lockstep_publish(${name} ${name}_alone)
  else()
    lockstep_publish(${name})
  endif()
endforeach()

# A target, and the released ones that it has taken in.
foreach(row
    "core kernel trace model service lock check"
    "services raft redis etcd zookeeper sql consul chubby wlock scripting redis_argv user_locks"
    "format measurements"
    "scenario story scenarios"
    "analysis contract"
    "picture states telling"
    "exports real_runs"
    "application postgres"
    "teach studies study exercise explore counterexample link grade course choose_form"
    "sweep sweeps matrix ranks"
    "other_commands later_commands search_commands classroom")
  string(REPLACE " " ";" row ${row})
  list(POP_FRONT row library)
  if(NOT TARGET lockstep::${library})
    continue()
  endif()
  foreach(name ${row})
    add_library(lockstep_${name} INTERFACE)
    target_link_libraries(lockstep_${name} INTERFACE lockstep::${library})
    lockstep_publish(${name})
  endforeach()
endforeach()
set_target_properties(lockstep_scenarios PROPERTIES DEPRECATION "Link lockstep::scenario or lockstep::lockstep instead.")

if(NOT LOCKSTEP_LIBRARY_ONLY)
  add_custom_target(lockstep-search ${CMAKE_COMMAND} -E create_symlink lockstep $<TARGET_FILE_DIR:lockstep>/lockstep-search)
  add_dependencies(lockstep-search lockstep)
endif()
if(LOCKSTEP_HAS_WINDOW)
  set(plain ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/plain)
  add_custom_target(lockstep-viz-plain ${CMAKE_COMMAND} -E make_directory ${plain}
                    COMMAND ${CMAKE_COMMAND} -E create_symlink ../lockstep-viz ${plain}/lockstep-viz
                    COMMAND ${CMAKE_COMMAND} -E create_symlink ../lockstep-viz ${plain}/lockstep-viz-plain)
  add_dependencies(lockstep-viz-plain lockstep-viz)
endif()
