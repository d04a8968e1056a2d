# The simulator and the viewer with their tests under AddressSanitizer and UndefinedBehaviorSanitizer:
#
#   ./lockstep test -C Sanitizers
#
# These parts are compiled a second time; all others are taken from the present build as they are.
if(LOCKSTEP_SANITIZE OR NOT LOCKSTEP_HAS_IMGUI)
  return()
endif()

add_executable(test-sanitized EXCLUDE_FROM_ALL)
target_link_options(test-sanitized PRIVATE ${sanitizing})
target_link_libraries(test-sanitized PRIVATE lockstep::viz Catch2::Catch2WithMain)

# The linker takes nothing from a library whose functions it has got from objects.
foreach(part lockstep_core lockstep_redis lockstep_story lockstep_picture lockstep_viz_story lockstep_viz_lab lockstep_viz
        test-kernel test-model test-viz)
  get_target_property(sources ${part} SOURCES)
  if(part STREQUAL "test-viz")
    list(FILTER sources INCLUDE REGEX monkey_test)
  endif()
  add_library(sanitized-${part} OBJECT EXCLUDE_FROM_ALL ${sources})
  target_compile_definitions(sanitized-${part} PRIVATE $<TARGET_PROPERTY:${part},COMPILE_DEFINITIONS>)
  target_compile_options(sanitized-${part} PRIVATE ${sanitizing} -Og -g1)
  target_link_libraries(sanitized-${part} PRIVATE lockstep::viz Catch2::Catch2)
  target_link_libraries(test-sanitized PRIVATE sanitized-${part})
endforeach()

set(name "sanitizers: the tests of kernel and model, and a monkey at the viewer")
add_test(NAME ${name} CONFIGURATIONS Sanitizers
         COMMAND nice sh -c "\"$0\" --build \"$1\" --target test-sanitized --parallel 2 && \"$2\""
                 ${CMAKE_COMMAND} ${PROJECT_BINARY_DIR} $<TARGET_FILE:test-sanitized>)
set_tests_properties(${name} PROPERTIES LABELS slow TIMEOUT 3000 COST 1000)
