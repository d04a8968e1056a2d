# The same digests from every compiler and optimisation level: one small program, built several times.
add_executable(digests digests.cpp)
target_link_libraries(digests PRIVATE lockstep_scenario)
if(CMAKE_CROSSCOMPILING)
  return()
endif()

# compilers_test.sh runs these under the sanitizers.
add_executable(freed-frame EXCLUDE_FROM_ALL freed_frame.cpp)
target_link_libraries(freed-frame PRIVATE lockstep_core)
add_executable(random-faults EXCLUDE_FROM_ALL random_faults.cpp)

if(LOCKSTEP_SANITIZE)
  # It needs only the search's generator of schedules, which compiles in a fraction of the time of the libraries.
  set(generator explore/menu explore/placements explore/random_schedule explore/retiming explore/symmetry explore/timing
                explore/trial shrink/draws shrink/edits ../analysis/programs ../analysis/waits)
  list(TRANSFORM generator REPLACE ".+" "${PROJECT_SOURCE_DIR}/lab/search/\\0.cpp")
  target_sources(random-faults PRIVATE ${generator})
  target_compile_options(random-faults PRIVATE -ffunction-sections)
  target_link_options(random-faults PRIVATE LINKER:--gc-sections)
  target_link_libraries(random-faults PRIVATE lockstep_scenario)
  return()
endif()
target_link_libraries(random-faults PRIVATE lockstep_search)
set_target_properties(random-faults PROPERTIES EXCLUDE_FROM_ALL OFF)
add_test(NAME "determinism: random faults on every lock break no assertion" COMMAND random-faults ${PROJECT_SOURCE_DIR} 1)
set_tests_properties("determinism: random faults on every lock break no assertion" PROPERTIES LABELS long TIMEOUT 900)

# compilers_test(NAME LABEL COMPILER LEVEL [viewer|faults])
function(compilers_test name label compiler level)
  add_test(NAME "determinism: ${name}"
           COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/compilers_test.sh $<TARGET_FILE:digests> ${PROJECT_SOURCE_DIR}
                   ${compiler} ${level} ${ARGN})
  set_tests_properties("determinism: ${name}" PROPERTIES LABELS "long;${label}" TIMEOUT 7200 COST 1000
                       RESOURCE_LOCK ${compiler}${level} SKIP_RETURN_CODE 77 ENVIRONMENT "LOCKSTEP_CMAKE=${CMAKE_COMMAND}")
endfunction()

compilers_test("the same digests from g++ -O0" "slow;exhaustive" g++ -O0)
# The build for browsers is one of clang++ too, and .ci/web compares its digests.
compilers_test("the same digests from clang++ -O0" "slow;exhaustive" clang++-22 -O0)
compilers_test("the same digests from clang++ -O3" "slow;exhaustive" clang++-22 -O3)
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU" OR NOT CMAKE_BUILD_TYPE STREQUAL "Release")
  compilers_test("the same digests from g++ -O3" "slow;exhaustive" g++ -O3)
endif()
compilers_test("random input to the viewer under the sanitizers" "slow;exhaustive" clang++-22 -O1 viewer)
compilers_test("many random faults under the sanitizers" "slow;exhaustive" clang++-22 -O1 faults)

set(name "determinism: the same digests on aarch64, under qemu-user")
add_test(NAME ${name} COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/aarch64_test.sh $<TARGET_FILE:digests> ${PROJECT_SOURCE_DIR})
set_tests_properties(${name} PROPERTIES LABELS "long;slow;exhaustive" TIMEOUT 4000 COST 1000 SKIP_RETURN_CODE 77
                     ENVIRONMENT "LOCKSTEP_CMAKE=${CMAKE_COMMAND}")
