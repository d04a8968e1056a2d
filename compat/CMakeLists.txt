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
install(DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/include/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/lockstep COMPONENT library)
install(FILES clock_line.hpp lock.hpp operations.hpp DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/lockstep/compat
        COMPONENT library)
if(NOT PROJECT_IS_TOP_LEVEL)
  target_include_directories(lockstep_core INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_BINARY_DIR}/include>)
endif()

add_library(lockstep_scenarios INTERFACE)
target_link_libraries(lockstep_scenarios INTERFACE lockstep::scenario)
set_target_properties(lockstep_scenarios PROPERTIES DEPRECATION "Link lockstep::scenario or lockstep::lockstep instead.")
lockstep_publish(scenarios)

add_custom_target(lockstep-search ${CMAKE_COMMAND} -E create_symlink lockstep $<TARGET_FILE_DIR:lockstep>/lockstep-search)
add_dependencies(lockstep-search lockstep)

# A library, and the released targets that it has taken in.
foreach(row
    "core kernel trace model service lock check"
    "services raft redis etcd zookeeper sql consul chubby wlock"
    "scripting redis_argv user_locks"
    "format measurements"
    "scenario story"
    "picture states telling"
    "exports real_runs"
    "teach studies study exercise explore counterexample link grade course choose_form"
    "sweep sweeps matrix ranks"
    "other_commands later_commands search_commands classroom")
  string(REPLACE " " ";" row ${row})
  list(POP_FRONT row library)
  foreach(name ${row})
    add_library(lockstep_${name} INTERFACE)
    target_link_libraries(lockstep_${name} INTERFACE lockstep::${library})
    lockstep_publish(${name})
  endforeach()
endforeach()
